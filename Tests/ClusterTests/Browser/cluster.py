"""What the browser tests do beside the browser: they change the cluster, serve the dashboard and cut connections."""

import contextlib
import json
import os
import re
import socket
import subprocess
import tempfile
import threading

from waiting import until

MCTL = os.environ["MCTL"]
API_SERVER = ("127.0.0.1", 6443)


def mctl(*arguments, stdin=None):
    """Runs mctl in the namespace shop, and returns its output."""
    result = subprocess.run([MCTL, "-n", "shop", *arguments], input=stdin, capture_output=True, text=True, timeout=150)
    assert result.returncode == 0, f"mctl {' '.join(arguments)}: {result.stderr}"
    return result.stdout.strip()


def field(name, path):
    return mctl("get", name, "-o", f"jsonpath={{{path}}}")


def is_running(command):
    return command in mctl("exec", "catalog-0", "--", "busybox", "ps")


def create(*objects):
    mctl("create", "-f", "-", stdin="\n".join(json.dumps(item) for item in objects))


def config_map(name, **data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def set_data(name, **data):
    mctl("patch", "configmap", name, "-p", json.dumps({"data": data}))


class Dashboard:
    """A process of `mctl dashboard` on a free port. With a `browser`, it runs that command to open the page."""

    def __init__(self, *flags, browser=None):
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        command = [MCTL, "dashboard", "--port", str(port), *flags, *([] if browser else ["--no-browser"])]
        if folder := os.environ.get("WWW"):
            command += ["--www", folder]
        with tempfile.NamedTemporaryFile("r") as output, open(output.name, "w") as sink:
            self.process = subprocess.Popen(
                command, stdout=sink, stderr=sink, env={**os.environ, "BROWSER": browser or ""}
            )

            def announcement():
                output.seek(0)
                text = output.read()
                assert self.process.poll() is None, text
                return re.search(r"is at (\S+).*code: (\S+)", text, re.DOTALL)

            self.url, self.code = until(announcement, "the dashboard's address").groups()

    def stop(self):
        self.process.terminate()
        self.process.wait()


class Relay:
    """A way to the API server that can be cut and mended."""

    def __init__(self):
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"https://127.0.0.1:{self.listener.getsockname()[1]}"
        self.lock = threading.Lock()
        self.is_cut = False
        self.sockets = []
        threading.Thread(target=self._accept, daemon=True).start()

    def cut(self):
        with self.lock:
            self.is_cut = True
            while self.sockets:
                with self.sockets.pop() as end, contextlib.suppress(OSError):
                    end.shutdown(socket.SHUT_RDWR)

    def mend(self):
        self.is_cut = False

    def _accept(self):
        while True:
            client, _ = self.listener.accept()
            with self.lock:
                if self.is_cut:
                    client.close()
                    continue
                server = socket.create_connection(API_SERVER)
                self.sockets += [client, server]
            for ends in ((client, server), (server, client)):
                threading.Thread(target=self._pump, args=ends, daemon=True).start()

    @staticmethod
    def _pump(source, sink):
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)
