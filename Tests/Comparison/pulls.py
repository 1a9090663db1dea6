"""Pulls beside containerd: a registry that misbehaves, with images in all forms that tools make."""
import collections
import gzip
import hashlib
import http.server
import io
import json
import random
import subprocess
import tarfile
import threading

from generator import habits_of
from side import Subject

PORT = 5000
OCI, DOCKER = "application/vnd.oci.image.", "application/vnd.docker."
# A seed's registry or image has one or two of these habits.
HABITS = """
    plain-layer zstd zstd-long zstd-frames zstd-skippable gzip-members mislabelled-gzip mislabelled-plain empty-layer
    no-end-blocks repeated-layer layer-at-url docker-types index nested-index attestation no-media-type other-case-keys
    null-fields wrong-size wrong-content wrong-diff-id manifest-429 layer-429 manifest-408 manifest-500 layer-503
    token access-token token-other-case basic-only redirect relative-redirect chunked no-digest-header text-content-type
    charset cut-once cut-without-ranges
""".split()


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def zstd(data, *flags):
    return subprocess.run(["zstd", "-qc", *flags], input=data, capture_output=True, check=True).stdout


class Image:
    """The blobs of a seed's image. `top` is the descriptor that its tag names."""

    def __init__(self, seed, habits):
        self.habits, self.blobs = set(habits), {}
        archives = [self.archive(seed)] * (1 + ("repeated-layer" in habits)) + [bytes(1024)] * ("empty-layer" in habits)
        layers = [self.layer(archive) for archive in archives]
        self.layer_digest = layers[0]["digest"]
        self.top = self.document("manifest", {"config": self.configuration(archives), "layers": layers})
        if self.habits & {"index", "nested-index", "attestation"}:
            unknown = {**self.document("manifest", {"config": self.blob(OCI + "config.v1+json", b"{}"), "layers": []}),
                       "platform": {"os": "unknown", "architecture": "unknown"}}
            own = [{**self.top, "platform": {"os": "linux", "architecture": each}} for each in ["amd64", "arm64"]]
            self.top = self.document("index", {"manifests": [unknown] * ("attestation" in habits) + own})
        if "nested-index" in habits:
            self.top = self.document("index", {"manifests": [self.top]})

    def archive(self, seed):
        output, content = io.BytesIO(), random.Random(seed).randbytes(20_480)
        with tarfile.open(fileobj=output, mode="w", format=tarfile.USTAR_FORMAT) as archive:
            entry = tarfile.TarInfo("file")
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
        return output.getvalue()[:512 + len(content)] if "no-end-blocks" in self.habits else output.getvalue()

    def blob(self, kind, data):
        self.blobs[digest(data)] = (kind, data)
        return {"mediaType": kind, "digest": digest(data), "size": len(data)}

    def layer(self, archive):
        halves = [archive[:700], archive[700:]]
        forms = {
            "plain-layer": lambda: ("", archive), "mislabelled-plain": lambda: ("+gzip", archive),
            "mislabelled-gzip": lambda: ("", gzip.compress(archive, mtime=0)),
            "gzip-members": lambda: ("+gzip", b"".join(gzip.compress(half, mtime=0) for half in halves)),
            "zstd": lambda: ("+zstd", zstd(archive)), "zstd-long": lambda: ("+zstd", zstd(archive, "--long=29")),
            "zstd-frames": lambda: ("+zstd", b"".join(map(zstd, halves))),
            "zstd-skippable": lambda: ("+zstd", zstd(archive) + bytes.fromhex("502a4d18 02000000 0000")),
        }
        form = next((forms[habit] for habit in sorted(self.habits) if habit in forms), None)
        suffix, data = form() if form else ("+gzip", gzip.compress(archive, mtime=0))
        is_docker = "docker-types" in self.habits and suffix == "+gzip"
        layer = self.blob(DOCKER + "image.rootfs.diff.tar.gzip" if is_docker else OCI + "layer.v1.tar" + suffix, data)
        layer["size"] += "wrong-size" in self.habits
        if "layer-at-url" in self.habits:
            layer["urls"] = [f"http://127.0.0.1:{PORT}/store/{layer['digest']}"]
        return layer

    def configuration(self, archives):
        diff_ids = [digest(archive + b"x" * ("wrong-diff-id" in self.habits)) for archive in archives]
        process = dict.fromkeys(["Env", "Cmd", "Volumes", "User"]) if "null-fields" in self.habits else {"Cmd": ["a"]}
        value = {"architecture": "amd64", "os": "linux", "config": process, "rootfs": {"type": "layers", "diff_ids": diff_ids}}
        kind = DOCKER + "container.image.v1+json" if "docker-types" in self.habits else OCI + "config.v1+json"
        return self.blob(kind, self.encode(value))

    def document(self, name, fields):
        docker = DOCKER + f"distribution.manifest{'.list' * (name == 'index')}.v2+json"
        kind = docker if "docker-types" in self.habits else OCI + name + ".v1+json"
        head = {"schemaVersion": 2} if "no-media-type" in self.habits else {"schemaVersion": 2, "mediaType": kind}
        return self.blob(kind, self.encode({**head, **fields}))

    def encode(self, value):
        is_other_case = "other-case-keys" in self.habits
        return json.dumps({key.capitalize() if is_other_case else key: each for key, each in value.items()}).encode()


class Registry(http.server.BaseHTTPRequestHandler):
    """Serves `server.image` under any name."""

    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def send(self, status, body=b"", fields=None, cut=None):
        is_chunked = "chunked" in self.server.image.habits and self.command == "GET" and body and not cut
        self.send_response(status)
        framing = {"Transfer-Encoding": "chunked"} if is_chunked else {"Content-Length": len(body)}
        for name, value in {**framing, **(fields or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(b"%x\r\n%s\r\n0\r\n\r\n" % (len(body), body) if is_chunked else body[:cut])
        self.close_connection = bool(cut)

    def is_first(self, what, times=1):
        self.server.counts[what] += 1
        return self.server.counts[what] <= times

    def challenge(self, habits):
        """Returns the challenge for a request that lacks the authorization that this registry wants."""
        if habits & {"token", "access-token", "token-other-case"} and self.headers["Authorization"] != "Bearer t":
            return f'Bearer realm="http://127.0.0.1:{PORT}/token",service="s"'
        return 'Basic realm="r"' if "basic-only" in habits else None

    def do_GET(self):
        image = self.server.image
        *_, kind, name = self.path.partition("?")[0].split("/")
        if name == "token":
            key = "access_token" if "access-token" in image.habits else "Token" if "token-other-case" in image.habits else "token"
            return self.send(200, json.dumps({key: "t"}).encode())
        if kind != "store" and (challenge := self.challenge(image.habits)):
            return self.send(401, fields={"WWW-Authenticate": challenge})
        name = image.top["digest"] if name == "1" else name
        if name not in image.blobs:
            return self.send(404)
        part = "manifest" if kind == "manifests" else "layer" if name == image.layer_digest else "other"
        for habit in sorted(image.habits):
            if habit.startswith(part + "-") and habit[-3:].isdigit() and self.is_first(habit, times=2):
                return self.send(int(habit[-3:]))
        if kind == "manifests":
            return self.send_manifest(name, *image.blobs[name], image.habits)
        if kind == "blobs" and part == "layer" and "layer-at-url" in image.habits:
            return self.send(404)
        if kind == "blobs" and image.habits & {"redirect", "relative-redirect"}:
            return self.send(307, fields={"Location": f"http://127.0.0.1:{PORT}" * ("redirect" in image.habits) + f"/store/{name}"})
        self.send_blob(image.blobs[name][1], image.habits if part == "layer" else set())

    do_HEAD = do_GET

    def send_manifest(self, name, kind, data, habits):
        kind = "text/plain" if "text-content-type" in habits else kind + "; charset=utf-8" * ("charset" in habits)
        self.send(200, data, {"Content-Type": kind, **({} if "no-digest-header" in habits else {"Docker-Content-Digest": name})})

    def send_blob(self, data, habits):
        if "wrong-content" in habits:
            data = data[:-20] + bytes([data[-20] ^ 1]) + data[-19:]
        if habits & {"cut-once", "cut-without-ranges"} and self.is_first("cut"):
            return self.send(200, data, cut=len(data) // 2)
        start = int((self.headers["Range"] or "bytes=0-").removeprefix("bytes=").partition("-")[0])
        if start and "cut-without-ranges" not in habits:
            return self.send(206, data[start:], {"Content-Range": f"bytes {start}-{len(data) - 1}/{len(data)}"})
        self.send(200, data)


class Pulls(Subject):
    # containerd is taken from the PATH.
    originals = []

    @classmethod
    def input_of(cls, seed):
        return habits_of(seed, HABITS)

    def start(self, programs):
        if not self.is_martlet:
            self.run("""mount -t tmpfs none /run && printf 'version = 2\\ndisabled_plugins = ["io.containerd.grpc.v1.cri"]' > $D/c.toml &&
                { containerd --config $D/c.toml --root $D/containerd > $D/containerd.log 2>&1 & } && until_true ctr version""")

    def pull(self, name):
        """Returns whether the image was pulled and unpacked. Each program describes a failure in its own words."""
        command = f"$M image pull {name} --data-dir $D/data" if self.is_martlet else f"ctr images pull --plain-http {name}"
        return "failed" if self.machine.init.run(command).status else "pulled"

    def answers(self, inputs):
        found = {}
        with http.server.ThreadingHTTPServer(("127.0.0.1", PORT), Registry) as server:
            # A client that gives up closes its connection at any point.
            server.handle_error = lambda *_: None
            threading.Thread(target=server.serve_forever, daemon=True).start()
            for seed, habits in inputs.items():
                server.image, server.counts = Image(seed, habits), collections.Counter()
                found[seed] = {" ".join(sorted(habits)): self.pull(f"127.0.0.1:{PORT}/seed-{seed}:1")}
            server.shutdown()
        return found
