"""Runs Helm. It and its charts must have their checksums."""

import hashlib
import json
import os
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path

from quorate.install import download, mirrors, releases

VERSION = releases.version_of("helm")
# Helm runs beside etcd, and keeps whatever a repository sends before anybody can verify it.
_LIMITS = ("prlimit", f"--data={2 << 30}", f"--fsize={1 << 28}")
# In seconds: half as long as the Lease lasts.
_WITHOUT_API = 60

Chart = dict
May = Callable[[], bool]


class Helm:
    """A call asks every five seconds whether it `may` go on. OSError."""

    def __init__(self, kubeconfig: str, home: str = "/var/lib/quorate", sources: Callable[[], mirrors.Mirrors] = mirrors.current):
        self._kubeconfig, self._sources = kubeconfig, sources
        self._path = Path(home, f"helm-{VERSION}")
        self._lock = threading.Lock()

    def pull(self, may: May, chart: Chart):
        """The chart's archive, verified."""
        repository, _, name = chart["chart"].rpartition("/")
        source = ("--", chart["chart"]) if repository.startswith("oci:") else (f"--repo={repository}", "--", name)
        archive = self.run(may, {}, "pull", f"--version={chart['version']}", *source)
        return _verified("its archive", archive, chart["digest"])

    def install(self, may: May, name: str, chart: Chart, archive: bytes, label: str):
        files = {"chart.tgz": archive, "values": json.dumps(chart["values"], ensure_ascii=False).encode()}
        # By itself, Helm would not apply on the server what Helm 3 has installed, and then refuse to force conflicts.
        words = "upgrade --install --create-namespace --server-side=true --force-conflicts --reset-values --values=values".split()
        self.run(may, files, *words, f"--labels={label}", f"--namespace={chart['namespace']}", "--", name, "./chart.tgz")

    def run(self, may: May, files: dict[str, bytes], *words: str):
        """Runs in a new folder with these files; answers the one that is there afterwards."""
        self._download()
        with tempfile.TemporaryDirectory() as home:
            for name, data in files.items():
                Path(home, name).write_bytes(data)
            env = {**os.environ, "HOME": home, "KUBECONFIG": self._kubeconfig}
            if os.path.exists(mirrors.CA_FILE):
                # For charts on a mirror. Helm still reads the public CAs from /etc/ssl/certs.
                env["SSL_CERT_FILE"] = mirrors.CA_FILE
            command = ("nice", *_LIMITS, self._path, *words)
            with subprocess.Popen(command, cwd=home, env=env, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as helm:
                try:
                    said = _wait(helm, may)
                finally:
                    helm.kill()
            if helm.returncode != 0:
                raise OSError(f"helm {words[0]}: {said.split('Error: ', 1)[-1]}")
            return b"".join(each.read_bytes() for each in Path(home).iterdir() if each.is_file())

    def _download(self):
        with self._lock:
            if self._path.exists():
                return
            with download.verified(releases.path_of("helm"), self._sources()) as archive:
                for name, content in download.executables(archive):
                    if name == "helm":
                        download.write_program(content, str(self._path))


def _wait(helm: subprocess.Popen[bytes], may: May):
    """Helm's standard error, within 15 minutes. An API that is away for a moment ends no hook. OSError."""
    renewed = time.monotonic()
    for _ in range(180):
        try:
            holds, renewed = may(), time.monotonic()
        except OSError:
            holds = time.monotonic() - renewed < _WITHOUT_API
        if not holds:
            raise OSError("this replica has lost the Lease")
        try:
            return helm.communicate(timeout=5)[1].decode(errors="replace")
        except subprocess.TimeoutExpired:
            pass
    raise OSError("Helm timed out")


def _verified(what: str, data: bytes, digest: str):
    found = f"sha256:{hashlib.sha256(data).hexdigest()}"
    if found != digest:
        raise OSError(f"{what} has the wrong digest {found}")
    return data
