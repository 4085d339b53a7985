#!/bin/bash
# Makes the root file system of an instance from an image, and becomes its first process. For boot.sh, with its arguments.
set -euo pipefail
# shellcheck source=lab/instance/root.sh
. "${0%/*}/../instance/root.sh"

disk=$1 shared=$2 lab=$3 image=$4 host=$5
shift 5
root=$disk/root

mount --make-rprivate /
hostname "$host"
mkdir -p "$root" "$disk"/{upper,work,kubernetes}
if [ ! -e "$disk/containerd" ]; then
  # Layers of container images never change, so instances share them. Databases do.
  cp -al "$image/containerd" "$disk/containerd.new" || { rm -rf "$disk/containerd.new"; cp -a "$image/containerd" "$disk/containerd.new"; }
  find "$disk/containerd.new" -name '*.db' -exec cp {} {}.own \; -exec mv {}.own {} \;
  mv "$disk/containerd.new" "$disk/containerd"
fi
mount -t overlay overlay -o "lowerdir=$image/root,upperdir=$disk/upper,workdir=$disk/work" "$root"
cd "$root"
mkdir -p etc/kubernetes var/lib/containerd opt/quorate-lab/lab
mount --bind "$disk/kubernetes" etc/kubernetes
# containerd makes overlays, which cannot be written on top of another one.
mount --bind "$disk/containerd" var/lib/containerd

mount_kernel "$shared"
# What the kubelet sets for the whole machine: it finds these values here, and is content. Each boot has a number of its own.
mkdir run/quorate-lab
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000 \
  "kernel/random/boot_id=$(cat /proc/sys/kernel/random/uuid)"; do
  pretended=run/quorate-lab/$(tr / . <<<"${setting%=*}")
  echo "${setting#*=}" >"$pretended"
  mount --bind "$pretended" "proc/sys/${setting%=*}"
done
mount -o remount,bind,ro proc/sys
mount -t tmpfs -o mode=755 tmpfs sys/fs/cgroup
while IFS=: read -r _ controllers _; do
  hierarchy=sys/fs/cgroup/${controllers#name=}
  case $controllers in
    '') hierarchy=sys/fs/cgroup/unified kind=cgroup2 options=rw ;;
    name=*) kind=cgroup options=none,$controllers ;;
    *) kind=cgroup options=$controllers ;;
  esac
  mkdir "$hierarchy"
  mount -t "$kind" -o "$options" "$kind" "$hierarchy"
done </proc/self/cgroup
mount --bind -o ro "$lab" opt/quorate-lab/lab
make_devices "$@"
# The kubelet looks there for processes that the kernel has killed.
mknod -m 600 dev/kmsg c 1 11
touch dev/console

write_settings "$host" "$disk"
# Who trusts what the instance trusts takes the local cloud for Google.
cat "$image/root/etc/ssl/certs/ca-certificates.crt" run/lab/google.crt >etc/ssl/certs/ca-certificates.crt
enter_root
# As systemd does on a machine: volumes that the kubelet mounts show up in containers.
mount --make-rshared /
become /usr/bin/python3 -u /opt/quorate-lab/lab/machine/init.py
