// A stand-in for Kubernetes' external-attacher, which it has not been compared with. It lets the driver attach and detach
// volumes with a file system and one writer.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"github.com/kubernetes-csi/csi-lib-utils/connection"
	"github.com/kubernetes-csi/csi-lib-utils/leaderelection"
	storage "k8s.io/api/storage/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

var (
	address = flag.String("csi-address", "", "the driver's socket")
	fsType  = flag.String("default-fstype", "", "the file system of volumes")
	timeout = flag.Duration("timeout", 15*time.Second, "how long a call may take")
	_       = flag.Bool("leader-election", true, "it always elects one")
)

func main() {
	flag.Parse()
	api := kubernetes.NewForConfigOrDie(must(rest.InClusterConfig()))
	driver := csi.NewControllerClient(must(connection.Connect(context.Background(), *address, nil)))
	log.Fatal(leaderelection.NewLeaderElection(api, "external-attacher-leader-pd.csi.storage.gke.io", func(ctx context.Context) {
		for range time.Tick(2 * time.Second) {
			for _, each := range must(api.StorageV1().VolumeAttachments().List(ctx, meta.ListOptions{})).Items {
				if err := follow(ctx, api, driver, each); err != nil {
					log.Print(each.Name, ": ", err)
				}
			}
		}
	}).Run())
}

func follow(ctx context.Context, api kubernetes.Interface, driver csi.ControllerClient, wish storage.VolumeAttachment) error {
	if wish.Status.Attached && wish.DeletionTimestamp == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, *timeout)
	defer cancel()
	patch := func(text string, part ...string) error {
		_, err := api.StorageV1().VolumeAttachments().Patch(ctx, wish.Name, types.MergePatchType, []byte(text), meta.PatchOptions{}, part...)
		return err
	}
	volume, noVolume := api.CoreV1().PersistentVolumes().Get(ctx, *wish.Spec.Source.PersistentVolumeName, meta.GetOptions{})
	node, noNode := api.StorageV1().CSINodes().Get(ctx, wish.Spec.NodeName, meta.GetOptions{})
	if err := errors.Join(noVolume, noNode); err != nil || len(node.Spec.Drivers) == 0 {
		return err
	}
	disk, instance := volume.Spec.CSI.VolumeHandle, node.Spec.Drivers[0].NodeID
	if wish.DeletionTimestamp != nil {
		if _, err := driver.ControllerUnpublishVolume(ctx, &csi.ControllerUnpublishVolumeRequest{VolumeId: disk, NodeId: instance}); err != nil {
			return err
		}
		return patch(`{"metadata":{"finalizers":null}}`)
	}
	if err := patch(`{"metadata":{"finalizers":["external-attacher/stand-in"]}}`); err != nil {
		return err
	}
	how := &csi.VolumeCapability{
		AccessType: &csi.VolumeCapability_Mount{Mount: &csi.VolumeCapability_MountVolume{FsType: *fsType}},
		AccessMode: &csi.VolumeCapability_AccessMode{Mode: csi.VolumeCapability_AccessMode_SINGLE_NODE_WRITER},
	}
	request := &csi.ControllerPublishVolumeRequest{VolumeId: disk, NodeId: instance, VolumeCapability: how, VolumeContext: volume.Spec.CSI.VolumeAttributes}
	if _, err := driver.ControllerPublishVolume(ctx, request); err != nil {
		return err
	}
	return patch(`{"status":{"attached":true}}`, "status")
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
