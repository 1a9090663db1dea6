"""The workload's image, and a registry for it. A node that has lost the image can pull it again, as in real life."""
import gzip
import hashlib
import http.server
import io
import json
import pathlib
import tarfile
import threading

import network
from system import run

NAME = "registry.test"
PORT = 5000
URL = f"http://{network.GATEWAY}:{PORT}"
IMAGE = f"{NAME}/busybox:1"
# These have the image's configuration, and a few bytes of text as their layer.
TWIN_TAGS = [f"twin-{number}" for number in range(12)]
# A request for this tag is never answered.
SILENT_TAG = "silent"
TYPES = "application/vnd.oci.image"
# A request with a number appends it to the volume, and is answered after an fsync. One without reads all of them.
LEDGER = """#!/bin/sh
printf 'Content-Type: text/plain\\r\\n\\r\\n'
if [ -z "$QUERY_STRING" ]; then : >> /data/rows && cat /data/rows
else echo "<row $QUERY_STRING>" >> /data/rows && sync /data/rows /data
fi && echo "done on $NODE"
"""


def layer():
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        files = {"bin/busybox": pathlib.Path("/bin/busybox").read_bytes(), "ledger/cgi-bin/rows": LEDGER.encode()}
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o755
            archive.addfile(entry, io.BytesIO(content))
        for name in ["sh", "httpd", "cat", "sync", "mkdir"]:
            entry = tarfile.TarInfo(f"bin/{name}")
            entry.type, entry.linkname = tarfile.SYMTYPE, "busybox"
            archive.addfile(entry)
    return buffer.getvalue()


def digest(content):
    return f"sha256:{hashlib.sha256(content).hexdigest()}"


def contents():
    """The media type and the bytes of each part of the image, by the last word of its path."""
    parts = {}

    def add(kind, content):
        parts[digest(content)] = f"{TYPES}.{kind}", content
        return {"mediaType": f"{TYPES}.{kind}", "digest": digest(content), "size": len(content)}

    files = layer()
    configuration = {
        "os": "linux", "architecture": run("dpkg", "--print-architecture").strip(),
        "rootfs": {"type": "layers", "diff_ids": [digest(files)]},
        "config": {"Env": ["PATH=/bin"], "StopSignal": "SIGKILL"},
    }

    def manifest(compressed):
        return parts[add("manifest.v1+json", json.dumps({
            "schemaVersion": 2, "mediaType": f"{TYPES}.manifest.v1+json",
            "config": add("config.v1+json", json.dumps(configuration).encode()),
            "layers": [add("layer.v1.tar+gzip", compressed)],
        }).encode())["digest"]]

    tags = {"1": manifest(gzip.compress(files, 1, mtime=0))} | {tag: manifest(tag.encode()) for tag in TWIN_TAGS}
    return parts | tags | {"": ("application/json", b"{}")}


def serve():
    parts = contents()

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            if self.path.partition("?")[0].endswith(f"/{SILENT_TAG}"):
                self.rfile.read()
                return
            kind, content = parts.get(self.path.partition("?")[0].rpartition("/")[2], ("text/plain", b""))
            self.send_response(200 if content else 404)
            self.send_header("Content-Type", kind)
            self.send_header("Content-Length", str(len(content)))
            self.send_header("Docker-Content-Digest", digest(content))
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(content)

        do_HEAD = do_GET

        def log_message(self, *_):
            pass

    server = http.server.ThreadingHTTPServer((network.GATEWAY, PORT), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
