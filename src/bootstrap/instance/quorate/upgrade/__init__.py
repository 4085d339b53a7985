"""Takes the control plane, the kubelet and etcd of a member to the versions in its metadata."""
