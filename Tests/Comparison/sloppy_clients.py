"""The API server's HTTP server beside Go's: ordinary requests, as sloppy or unusual clients send them."""
import contextlib
import copy
import gzip
import json
import re

from h2.exceptions import ProtocolError

from generator import habits_of
from side import Subject
from wire import HOST, HTTP1, HTTP2, Request

MAPS = "/api/v1/namespaces/default/configmaps"
JSON = [("Content-Type", "application/json")]
MERGE_PATCH = [("Content-Type", "application/merge-patch+json")]
REQUESTS = {
    "get": Request("GET", f"{MAPS}/small"),
    "list": Request("GET", MAPS, "labelSelector=size"),
    "create": Request("POST", MAPS, "dryRun=All", b'{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "new"}}', JSON),
    "patch": Request("PATCH", f"{MAPS}/small", "dryRun=All", b'{"data": {"b": ""}}', MERGE_PATCH),
    "delete": Request("DELETE", f"{MAPS}/absent"),
    "discovery": Request("GET", "/apis/apps"),
    "health": Request("GET", "/livez"),
}


def having(**values):
    return lambda request: vars(request).update(values)


def changing(name, change):
    return lambda request: setattr(request, name, change(getattr(request, name)))


def field(name, *values):
    return changing("fields", lambda fields: fields + [(name, value) for value in values])


def parameter(text):
    return changing("query", lambda query: f"{query}&{text}".lstrip("&"))


def content_type(change):
    return changing("fields", lambda fields: [(name, change(value) if name == "Content-Type" else value) for name, value in fields])


def spelling(pattern, replacement):
    return having(spelling=lambda head: re.sub(pattern, replacement, head))


def together(*habits):
    return lambda request: [habit(request) for habit in habits]


OLD_CLIENT = together(having(version="1.0"), field("Connection", "Keep-Alive"))
WATCH = parameter("watch=1&timeoutSeconds=1&fieldSelector=metadata.name=small")
# A seed's client has one or two of these habits.
HABITS = {
    "plain": having(),
    "expect": field("Expect", "100-continue"),
    "expect-other": field("Expect", "nothing"),
    "chunked": having(is_streamed=True),
    "chunk-extension": having(is_streamed=True, extension=";a=b"),
    "trailer": having(is_streamed=True, trailers=[("X-Sum", "1")]),
    "http-1.0": having(version="1.0"),
    "http-1.0-keep-alive": OLD_CLIENT,
    "http-1.0-expect": together(OLD_CLIENT, field("Expect", "100-continue")),
    "http-1.0-watch": together(OLD_CLIENT, WATCH),
    "watch": WATCH,
    "pipelined": having(is_pipelined=True),
    "close": field("Connection", "close"),
    "upgrade-h2c": together(field("Connection", "Upgrade"), field("Upgrade", "h2c")),
    "absolute-form": having(origin=f"https://{HOST}"),
    "absolute-form-in-capitals": having(origin=f"HTTPS://{HOST}:443"),
    "no-host": having(host=None),
    "host-with-port": having(host="[::1]:6443"),
    "lower-case-names": spelling(r"\n[\w-]+:", lambda name: name[0].lower()),
    "upper-case-names": spelling(r"\n[\w-]+:", lambda name: name[0].upper()),
    "padded-values": spelling(r": (.*)\r", r":\t \1 \r"),
    "unpadded-values": spelling(": ", ":"),
    "bare-line-feeds": spelling("\r", ""),
    **{f"method-{method}": having(method=method) for method in ["HEAD", "OPTIONS", "TRACE", "PROPFIND", "PUT", "LIST"]},
    "method-in-lower-case": changing("method", str.lower),
    "needless-body": changing("body", lambda body: body or b"{}"),
    "no-body": having(body=b""),
    "large-body": changing("body", lambda body: body and body.ljust(2 << 20)),
    "body-over-limit": changing("body", lambda body: body and body.ljust((3 << 20) + 1)),
    "byte-order-mark": changing("body", lambda body: body and b"\xef\xbb\xbf" + body),
    "long-url": parameter("a=" + "a" * 50_000),
    "very-long-url": parameter("a=" + "a" * 200_000),
    "long-header": field("X-Note", "a" * 50_000),
    "very-long-header": field("X-Note", "a" * 200_000),
    "many-headers": field("X-Note", *["a"] * 500),
    "empty-header": field("X-Note", ""),
    "unicode-header": field("X-Note", "grün"),
    "range": field("Range", "bytes=0-0"),
    "if-none-match": field("If-None-Match", "*"),
    "trailing-slash": changing("path", lambda path: path + "/"),
    "leading-slashes": changing("path", lambda path: "/" + path),
    "inner-slashes": changing("path", lambda path: "//".join(path.rsplit("/", 1))),
    "dot-segment": changing("path", lambda path: "/./".join(path.rsplit("/", 1))),
    "encoded-letter": changing("path", lambda path: path.replace("s", "%73")),
    "stray-percent-in-path": changing("path", lambda path: path + "%"),
    "unicode-path": changing("path", lambda path: path + "ü"),
    "semicolon-in-path": changing("path", lambda path: path + ";a=b"),
    "semicolon-in-query": parameter("timeout=30s;a=b"),
    "stray-percent-in-query": parameter("timeout=100%"),
    "unencoded-query": parameter('a={"b"|[c]}'),
    "unicode-query": parameter("a=ü"),
    "empty-parameters": parameter("&=&timeout=&pretty"),
    "repeated-parameter": parameter("timeout=30s&timeout=never"),
    "accept-anything": field("Accept", "*/*"),
    "accept-empty": field("Accept", ""),
    "accept-yaml": field("Accept", "application/yaml"),
    "accept-text": field("Accept", "text/plain"),
    "accept-subtypes": field("Accept", "application/*"),
    "accept-of-browser": field("Accept", "text/html,application/xml;q=0.9,*/*;q=0.8"),
    "accept-of-java": field("Accept", "text/html, image/gif, *; q=.2, */*; q=.2"),
    "accept-weighted": field("Accept", "application/json;q=0.5, application/yaml"),
    "accept-charset": field("Accept", "application/json; charset=utf-8"),
    "accept-in-capitals": field("Accept", "Application/JSON"),
    "accept-repeated": field("Accept", "text/html", "application/yaml"),
    "gzip": field("Accept-Encoding", "gzip"),
    "gzip-among-others": field("Accept-Encoding", "br, gzip , deflate"),
    "gzip-weighted": field("Accept-Encoding", "gzip;q=1.0, identity;q=0.5"),
    "gzip-refused": field("Accept-Encoding", "gzip;q=0"),
    "type-with-charset": content_type(lambda kind: kind + "; charset=UTF-8"),
    "type-with-semicolon": content_type(lambda kind: kind + ";"),
    "type-in-capitals": content_type(str.upper),
    "type-empty": content_type(lambda _: ""),
    "type-of-form": content_type(lambda _: "application/x-www-form-urlencoded"),
    "type-listed-twice": content_type(lambda kind: f"{kind}, {kind}"),
    "type-repeated": field("Content-Type", "text/plain"),
    "identity-coding": field("Content-Encoding", "identity"),
}


def content_of(reply):
    """Returns the reason and message of a Status, the kind of any other object, and the beginning of a text."""
    body = gzip.decompress(reply.body) if reply.body and "content-encoding" in reply.fields else reply.body
    text = body.decode(errors="replace")
    if kind := re.search(r"^kind: (\w+)", text, re.MULTILINE):
        return kind[1]
    with contextlib.suppress(ValueError):
        value = json.loads(text)
        return " ".join(value.get(key, "") for key in ["kind", "reason", "message"]).strip()
    return text[:100].strip()


class SloppyClients(Subject):
    @classmethod
    def input_of(cls, seed):
        return habits_of(seed, list(HABITS))

    def ask(self, client_type, request):
        self.client_tls.set_alpn_protocols([client_type.protocol])
        with self.open_socket() as stream:
            client = client_type(stream)
            try:
                reply = client.exchange(request)
            except OSError:
                return "no answer"
            except ProtocolError as error:
                return f"malformed: {error}"
            fields = [reply.fields[name] for name in ["content-type", "content-encoding", "location"] if name in reply.fields]
            answer = f"{reply.status} {fields} {content_of(reply)}"
            # A server may close the connection if it has not read the whole request.
            is_read = request.method in ["POST", "PATCH"] or not (request.body or request.is_streamed)
            if client_type is HTTP1 and reply.status < 300 and is_read and not client.goes_on(request):
                return answer + ", and closes"
            return answer

    def answer(self, habits):
        answers = {}
        for name, request in copy.deepcopy(REQUESTS).items():
            for habit in habits:
                HABITS[habit](request)
            # HTTP/1.0 has no chunks.
            request.is_streamed &= request.version != "1.0"
            for client_type in [HTTP1, HTTP2]:
                answers[f"{' '.join(sorted(habits))}: {name} over {client_type.__name__}"] = self.ask(client_type, request)
        return answers

    def answers(self, inputs):
        # Only a large answer is compressed.
        for name, size in {"small": 1, "large": 150_000}.items():
            self.require("POST", MAPS, {"metadata": {"name": name, "labels": {"size": name}}, "data": {"a": "a" * size}})
        return {seed: self.answer(habits) for seed, habits in inputs.items()}
