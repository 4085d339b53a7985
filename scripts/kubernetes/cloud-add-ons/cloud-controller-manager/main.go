// A cloud controller manager of Kubernetes' own controllers and Google's provider. It stands in for Google's own program.
package main

import (
	"log"
	"os"

	"k8s.io/apimachinery/pkg/util/wait"
	cloudprovider "k8s.io/cloud-provider"
	_ "k8s.io/cloud-provider-gcp/providers/gce"
	"k8s.io/cloud-provider/app"
	"k8s.io/cloud-provider/app/config"
	"k8s.io/cloud-provider/names"
	"k8s.io/cloud-provider/options"
	"k8s.io/component-base/cli"
	"k8s.io/component-base/cli/flag"
)

func main() {
	defaults, err := options.NewCloudControllerManagerOptions()
	if err != nil {
		log.Fatal(err)
	}
	controllers, aliases := app.DefaultInitFuncConstructors, names.CCMControllerAliases()
	os.Exit(cli.Run(app.NewCloudControllerManagerCommand(defaults, provider, controllers, aliases, flag.NamedFlagSets{}, wait.NeverStop)))
}

func provider(settings *config.CompletedConfig) cloudprovider.Interface {
	asked := settings.ComponentConfig.KubeCloudShared.CloudProvider
	cloud, err := cloudprovider.InitCloudProvider(asked.Name, asked.CloudConfigFile)
	if err != nil {
		log.Fatal(err)
	}
	return cloud
}
