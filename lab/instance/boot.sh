#!/bin/bash
# Makes a root of its own for an instance of the local cloud, and becomes its first process (init.py).
#
# Runs as process 1 of new mount, UTS, IPC and PID namespaces, in the instance's network namespace.
#   boot.sh DISK SHARED LAB KUBERNETES HOSTNAME [DEVICE=/dev/loopN ...]
# DISK is the folder that is the boot disk. SHARED holds what the local cloud shares with the instance. LAB is the folder
# above this one. KUBERNETES holds the programs of Kubernetes and etcd.
set -euo pipefail
shopt -s nullglob
# shellcheck source=lab/instance/root.sh
. "${0%/*}/root.sh"

disk=$1 shared=$2 lab=$3 kubernetes=$4 host=$5
shift 5
root=$disk/root

mount --make-rprivate /
hostname "$host"
mkdir -p "$root" "$disk"/{etc,usr}/{upper,work} "$disk"/{units,kubernetes}
mount --bind "$root" "$root"
cd "$root"
mkdir -p etc usr dev proc sys run tmp root home srv mnt opt/quorate-lab/{lab,kubernetes} \
  var/{cache,lib,local,log,spool,tmp}
chmod 700 root
chmod 1777 var/tmp
ln -sfn /run var/run
for name in bin sbin lib lib32 lib64 libx32; do
  if [ -L "/$name" ]; then
    ln -sfn "$(readlink "/$name")" "$name"
  elif [ -d "/$name" ]; then
    mkdir -p "$name"
    mount --bind -o ro "/$name" "$name"
  fi
done

# This machine's programs and settings stand for the image; what the instance writes is its own.
for name in etc usr; do
  mount -t overlay overlay -o "lowerdir=/$name,upperdir=$disk/$name/upper,workdir=$disk/$name/work" "$name"
done
mkdir -p etc/systemd/system etc/kubernetes
mount --bind "$disk/units" etc/systemd/system
mount --bind "$disk/kubernetes" etc/kubernetes

mount_kernel "$shared"
mount -o remount,bind,ro proc/sys
# What an instance sets when it installs Kubernetes.
echo 1 >proc/sys/net/ipv4/ip_forward
mount --bind -o ro "$lab" opt/quorate-lab/lab
mount --bind -o ro "$kubernetes" opt/quorate-lab/kubernetes
make_devices "$@"

if [ ! -e "$disk/booted" ]; then
  for program in "$kubernetes"/*; do
    if [ -f "$program" ]; then ln -sfn "/opt/quorate-lab/kubernetes/${program##*/}" "usr/bin/${program##*/}"; fi
  done
  # Other releases count as downloaded. Their folders are links, which the agent does not delete.
  mkdir -p usr/local/lib/quorate/{kubernetes,lab}
  for release in "$kubernetes"/releases/1.*; do
    staged=usr/local/lib/quorate/lab/${release##*/}
    mkdir -p "$staged"
    ln -sf "/opt/quorate-lab/kubernetes/releases/${release##*/}"/{kubeadm,kubectl} /opt/quorate-lab/lab/kubelet/kubelet "$staged"
    ln -sfn "/$staged" "usr/local/lib/quorate/kubernetes/${release##*/}"
  done
fi
ln -sfn /opt/quorate-lab/lab/instance/systemctl usr/bin/systemctl
ln -sfn /opt/quorate-lab/lab/kubelet/kubelet usr/bin/kubelet
# Modules and swap are the machine's, not the instance's.
ln -sfn true usr/bin/quorate-lab-nothing
for program in modprobe swapoff; do ln -sfn ../bin/quorate-lab-nothing "usr/sbin/$program"; done

if [ ! -e "$disk/booted" ]; then
  mkdir -p "$disk/units/multi-user.target.wants"
  ln -sfn /opt/quorate-lab/lab/units/kubelet.service "$disk/units/multi-user.target.wants/kubelet.service"
fi
write_settings "$host" "$disk"
# The preflight of kubeadm 1.34 cannot be told to do without a container runtime.
if compgen -G "$kubernetes/releases/1.34.*" >/dev/null; then
  sed -i 's/_FLAGS="/&--skip-phases=preflight /' etc/default/quorate
fi
enter_root
become /usr/bin/python3 -u /opt/quorate-lab/lab/instance/init.py
