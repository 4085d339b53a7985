"""Pulls container images before they are needed."""

import os
import shutil

from quorate.install import mirrors, programs
from quorate.program import answer, run

CTR = ("ctr", "--namespace=k8s.io")


def pull(image: str) -> None:
    """Pulls an image as the kubelet would, unless containerd has it. OSError, ProgramFailed."""
    if os.environ.get("QUORATE_WITHOUT_PODS") or image in answer(*CTR, "images", "list", "--quiet").split():
        return
    # Instances of earlier releases may lack it.
    if shutil.which("crictl") is None:
        programs.install_crictl(mirrors.follow())
    run("crictl", "pull", image)
