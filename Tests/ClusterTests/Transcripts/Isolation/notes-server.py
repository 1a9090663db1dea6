"""An aggregated API server on port 18443 that speaks only JSON. Its arguments are a certificate and a key."""

import http.server
import json
import os
import queue
import urllib.parse
import uuid

import tls_server

KINDS = {
    "notes": ("Note", ["create", "delete", "deletecollection", "get", "list", "patch", "watch"]),
    "memos": ("Memo", ["create", "delete", "get", "list"]),
}
objects = {}
history = []
watchers = []


def record(kind, item):
    item["metadata"]["resourceVersion"] = str(len(history) + 2)
    history.append({"type": kind, "object": json.loads(json.dumps(item))})
    for watcher in watchers:
        watcher.put(history[-1])


class Handler(http.server.BaseHTTPRequestHandler):
    def send(self, body, code=200):
        data = json.dumps(body).encode()
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(data))
        self.end_headers()
        self.wfile.write(data)

    def status(self, code, reason=""):
        outcome = "Success" if code == 200 else "Failure"
        head = {"kind": "Status", "apiVersion": "v1", "code": code, "status": outcome}
        self.send(head | {"reason": reason, "message": f"{reason} by the notes server"}, code)

    def read_body(self):
        if "Content-Length" in self.headers or "Transfer-Encoding" not in self.headers:
            return self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = b""
        while size := int(self.rfile.readline(), 16):
            body += self.rfile.read(size + 2)[:-2]
        self.rfile.readline()
        return body

    def discovery(self):
        resources = [
            {"name": plural, "singularName": kind.lower(), "kind": kind, "namespaced": True, "verbs": verbs}
            for plural, (kind, verbs) in KINDS.items()
        ]
        scale = {"name": "notes/scale", "group": "autoscaling", "version": "v1", "kind": "Scale"}
        resources.append(scale | {"namespaced": True, "verbs": ["get", "update"]})
        self.send({"kind": "APIResourceList", "groupVersion": "notes.example/v1", "resources": resources})

    def watch(self, kind, version):
        events = queue.Queue()
        watchers.append(events)
        for event in history[version - 1 :]:
            events.put(event)
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        while True:
            event = events.get()
            if os.path.exists("watches-are-forbidden"):
                return
            if event["object"]["kind"] == kind:
                self.wfile.write(json.dumps(event).encode() + b"\n")

    def scale(self, item, body):
        if self.command == "PUT":
            item["spec"] = json.loads(body)["spec"]
            record("MODIFIED", item)
        head = {"kind": "Scale", "apiVersion": "autoscaling/v1", "metadata": item["metadata"]}
        self.send(head | {"spec": item["spec"], "status": item["spec"] | {"selector": "app=note"}})

    def serve(self):
        body = self.read_body()
        url = urllib.parse.urlsplit(self.path)
        query = dict(urllib.parse.parse_qsl(url.query))
        parts = url.path.strip("/").split("/")
        if parts[:3] != ["apis", "notes.example", "v1"]:
            return self.status(404, "NotFound")
        if len(parts) == 3:
            return self.discovery()
        namespace, plural, name = (parts[4:] + [""])[:3] if parts[3] == "namespaces" else ("", parts[3], "")
        kind, verbs = KINDS[plural]
        found = [key for key in objects if key[0] == plural and namespace in ("", key[1]) and name in ("", key[2])]
        if self.command == "POST":
            item = json.loads(body)
            item["metadata"].update(namespace=namespace, uid=str(uuid.uuid4()))
            objects[plural, namespace, item["metadata"]["name"]] = item
            record("ADDED", item)
            self.send(item, 201)
        elif name and not found:
            self.status(404, "NotFound")
        elif plural == "memos" and os.path.exists("memos-are-forbidden"):
            self.status(403, "Forbidden")
        elif parts[7:] == ["scale"]:
            self.scale(objects[found[0]], body)
        elif self.command == "PATCH":
            objects[found[0]]["metadata"].update(json.loads(body)["metadata"])
            record("MODIFIED", objects[found[0]])
            self.send(objects[found[0]])
        elif self.command == "DELETE" and not name and "deletecollection" not in verbs:
            self.status(405, "MethodNotAllowed")
        elif self.command == "DELETE":
            for key in found:
                record("DELETED", objects.pop(key))
            self.status(200)
        elif "watch" in query and os.path.exists("watches-are-forbidden"):
            self.status(403, "Forbidden")
        elif "watch" in query:
            self.watch(kind, int(query.get("resourceVersion", 1)))
        elif name:
            self.send(objects[found[0]])
        else:
            head = {"kind": kind + "List", "apiVersion": "notes.example/v1"}
            items = [objects[key] for key in found]
            self.send(head | {"metadata": {"resourceVersion": str(len(history) + 1)}, "items": items})

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = serve


tls_server.serve(Handler)
