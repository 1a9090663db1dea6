"""Sends a request exactly as it is described, over HTTP/1 or HTTP/2, however unusual it is."""
import contextlib
import dataclasses
import functools
import http.client
import typing

import h2.config
import h2.connection
import h2.events

HOST = "kubernetes"


@dataclasses.dataclass
class Request:
    method: str
    path: str
    query: str = ""
    body: bytes = b""
    fields: list = dataclasses.field(default_factory=list)
    host: str | None = HOST
    # The body is sent without a length, and with these additions.
    is_streamed: bool = False
    extension: str = ""
    trailers: list = dataclasses.field(default_factory=list)
    # The rest concerns only HTTP/1.
    origin: str = ""
    version: str = "1.1"
    is_pipelined: bool = False
    spelling: typing.Callable = str

    @property
    def target(self):
        return self.path + "?" * bool(self.query) + self.query

    @property
    def waits(self):
        """Whether the client waits for the status 100 before it sends its body."""
        return self.body and self.version == "1.1" and ("Expect", "100-continue") in self.fields

    @property
    def length(self):
        return [("Content-Length", str(len(self.body)))] if self.body and not self.is_streamed else []


class Reply(typing.NamedTuple):
    status: int
    fields: dict
    body: bytes


class HTTP1:
    protocol = "http/1.1"
    NEXT = f"GET /livez/ping HTTP/1.1\r\nHost: {HOST}\r\n\r\n".encode()

    def __init__(self, stream):
        self.stream, self.reader = stream, stream.makefile("rb")

    def send(self, data):
        # A server may answer and close before it has read everything.
        with contextlib.suppress(OSError):
            self.stream.sendall(data)

    def exchange(self, request):
        framing = [("Transfer-Encoding", "chunked")] if request.is_streamed else request.length
        fields = [("Host", request.host)] * (request.host is not None) + request.fields + framing
        lines = [f"{request.method} {request.origin}{request.target} HTTP/{request.version}"]
        lines += [f"{name}: {value}" for name, value in fields]
        head = request.spelling("\r\n".join([*lines, "", ""])).encode()
        rest = (self.chunks(request) if request.is_streamed else request.body) + self.NEXT * request.is_pipelined
        self.send(head if request.waits else head + rest)
        reply = self.receive(request.method)
        if reply.status != 100 or request.version == "1.0":
            return reply
        self.send(rest if request.waits else b"")
        return self.receive(request.method)

    @staticmethod
    def chunks(request):
        parts = [part for part in [request.body[:26], request.body[26:]] if part]
        chunks = b"".join(f"{len(part):X}{request.extension}\r\n".encode() + part + b"\r\n" for part in parts)
        return chunks + "".join(["0\r\n", *(f"{name}: {value}\r\n" for name, value in request.trailers), "\r\n"]).encode()

    def receive(self, method):
        line = self.reader.readline()
        if not line:
            raise ConnectionError
        status = int(line.split()[1])
        fields = {name.lower(): value for name, value in http.client.parse_headers(self.reader).items()}
        if status == 100 or method == "HEAD":
            return Reply(status, fields, b"")
        if "transfer-encoding" not in fields:
            return Reply(status, fields, self.reader.read(int(fields.get("content-length", -1))))
        body = b""
        while chunk := self.reader.read(int(self.reader.readline(), 16) + 2)[:-2]:
            body += chunk
        return Reply(status, fields, body)

    def goes_on(self, request):
        """Whether the connection serves another request."""
        self.send(b"" if request.is_pipelined else self.NEXT)
        with contextlib.suppress(OSError):
            return self.receive("GET").status == 200
        return False


class HTTP2:
    protocol = "h2"
    # RFC 9113, section 8.2.2, forbids these fields.
    CONNECTION_FIELDS = {"connection", "keep-alive", "upgrade"}

    def __init__(self, stream):
        self.stream = stream
        self.peer = h2.connection.H2Connection(h2.config.H2Configuration(validate_outbound_headers=False, header_encoding="utf-8"))
        # This library's Huffman coding is too slow for long values.
        self.peer.encoder.encode = functools.partial(self.peer.encoder.encode, huffman=False)
        self.peer.initiate_connection()

    def exchange(self, request):
        fields = [(":method", request.method), (":scheme", "https"), (":path", request.target)]
        fields += [(":authority", request.host)] * (request.host is not None)
        fields += [field for field in request.fields + request.length if field[0].lower() not in self.CONNECTION_FIELDS]
        self.peer.send_headers(1, fields, end_stream=not request.body)
        unsent, is_waiting, fields, body = request.body, request.waits, {}, b""
        while True:
            if unsent and not is_waiting:
                unsent = self.send(unsent, request.trailers)
            for event in self.events():
                match event:
                    case h2.events.InformationalResponseReceived():
                        is_waiting = False
                    case h2.events.ResponseReceived():
                        fields, unsent = dict(event.headers), b""
                    case h2.events.DataReceived():
                        body += event.data
                        self.peer.acknowledge_received_data(len(event.data), 1)
                    case h2.events.StreamEnded():
                        return Reply(int(fields[":status"]), fields, body)
                    case h2.events.StreamReset():
                        raise ConnectionError

    def send(self, body, trailers):
        """Returns the part of the body that flow control holds back."""
        while size := min(len(body), self.peer.local_flow_control_window(1), self.peer.max_outbound_frame_size):
            self.peer.send_data(1, body[:size], end_stream=size == len(body) and not trailers)
            body = body[size:]
        if trailers and not body:
            self.peer.send_headers(1, trailers, end_stream=True)
        return body

    def events(self):
        with contextlib.suppress(OSError):
            self.stream.sendall(self.peer.data_to_send())
        data = self.stream.recv(1 << 16)
        if not data:
            raise ConnectionError
        return self.peer.receive_data(data)
