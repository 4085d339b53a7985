"""Objects in Cloud Storage, with the rights of the instance's service account."""

import base64
import itertools
import json
import os
import urllib.error
import urllib.parse
import urllib.request

from quorate import metadata
from quorate.backup.snapshot import blocks, paced

URL = os.environ.get("QUORATE_STORAGE_URL", "https://storage.googleapis.com").rstrip("/")
# Seconds without progress.
TIMEOUT = 60


def upload(bucket: str, name: str, path: str, md5: bytes, properties: dict[str, str], rate: float) -> None:
    """Streams a file into a new object with custom metadata. The object appears whole or not at all. OSError."""
    size = os.path.getsize(path)
    # Cloud Storage refuses content that does not match this hash.
    resource = json.dumps({"name": name, "md5Hash": base64.b64encode(md5).decode(), "metadata": properties})
    boundary = os.urandom(16).hex()
    part = f"--{boundary}\r\nContent-Type: application/"
    head = f"{part}json\r\n\r\n{resource}\r\n{part}octet-stream\r\n\r\n".encode()
    tail = f"\r\n--{boundary}--\r\n".encode()
    headers = {
        "Authorization": f"Bearer {metadata.token()}",
        "Content-Type": f"multipart/related; boundary={boundary}",
        "Content-Length": str(len(head) + size + len(tail)),
    }
    query = urllib.parse.urlencode({"uploadType": "multipart", "name": name, "ifGenerationMatch": 0})
    body = itertools.chain([head], paced(blocks(path), rate), [tail])
    request = urllib.request.Request(f"{URL}/upload/storage/v1/b/{bucket}/o?{query}", body, headers)
    try:
        urllib.request.urlopen(request, timeout=TIMEOUT).close()
    except urllib.error.HTTPError as error:
        raise OSError(f"the bucket {bucket} answers {error.code} {error.reason}") from error
    except OSError as error:
        raise OSError(f"the upload to bucket {bucket} was interrupted: {getattr(error, 'reason', error)}") from error
