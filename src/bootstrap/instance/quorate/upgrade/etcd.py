"""A member of etcd: only the image in its manifest changes, so it keeps its flags and its identity."""

import re

from quorate import tls
from quorate.etcd.client import member_at
from quorate.etcd.manifest import ETCD
from quorate.install import images
from quorate.kubeadm.configuration import ADMIN, etcd_image
from quorate.program import read_existing, write_file
from quorate.restore.member import RestoredEtcd
from quorate.settings import Settings
from quorate.upgrade.control_plane import KUBEADM_CONFIG

_IMAGE = r"(?m)(?<=image: )\S+:v?([\d.]+)\S*$"


class EtcdMember:
    name = "etcd"

    def __init__(self, settings: Settings, is_stacked: bool) -> None:
        self.wanted = settings.etcd_version
        self._image = etcd_image(settings)
        self._is_stacked = is_stacked

    def installed(self) -> str:
        return "".join(re.findall(_IMAGE, read_existing(ETCD)))

    def prepare(self) -> None:
        images.pull(self._image)

    def advance(self) -> str | None:
        if self.installed() != self.wanted:
            write_file(ETCD, re.sub(_IMAGE, self._image, read_existing(ETCD)))
        if _version_at("127.0.0.1") != self.wanted:
            return f"etcd {self.wanted} does not answer"
        etcd = RestoredEtcd()
        same = etcd.same_hash()
        different = [each.name for each in etcd.members() if each.name not in same and _version_at(each.host)]
        if different:
            return f"HashKV differs from that of {', '.join(different)}"
        if self._is_stacked:
            self._tell_kubeadm()
        return None

    def _tell_kubeadm(self) -> None:
        """A replica that joins pulls the image that kubeadm's configuration names, which a mirror may have dropped."""
        api = tls.api_client(ADMIN)
        config_map = api.call("GET", KUBEADM_CONFIG)
        data = config_map["data"]
        tag = r"(?ms)(^etcd:\n(?:  [^\n]*\n)*?    imageTag: )\S+"
        data["ClusterConfiguration"] = re.sub(tag, rf"\1v{self.wanted}", data["ClusterConfiguration"])
        api.call("PUT", KUBEADM_CONFIG, config_map)


def _version_at(host: str) -> str | None:
    """Returns the version of a voter that answers."""
    try:
        status = member_at(host).status()
    except OSError:
        return None
    return None if status.learner else status.version
