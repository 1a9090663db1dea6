"""Clients for the protocols that carry the numbered channels of exec, attach and port-forward."""
import base64
import collections
import contextlib
import http.client
import struct
import zlib

STDIN, STDOUT, STDERR, STATUS, RESIZE = range(5)
CONTINUATION, TEXT, BINARY, CLOSE, PING = 0, 1, 2, 8, 9
SYN_STREAM, SYN_REPLY = 1, 2


class Client:
    """One upgraded connection. The channels' bytes gather in `received`."""

    def __init__(self, connection, method, path, fields):
        self.socket = connection
        self.file = connection.makefile("rb")
        self.received = collections.defaultdict(bytes)
        self.ending = None
        lines = [f"{method} {path} HTTP/1.1", "Host: cluster", "Connection: Upgrade", *fields]
        connection.sendall("\r\n".join([*lines, "", ""]).encode())
        self.status = int(self.file.readline().split()[1])
        self.headers = http.client.parse_headers(self.file)

    def write(self, data):
        # A server that is done need not listen any more.
        with contextlib.suppress(OSError):
            self.socket.sendall(data)

    def read(self, size):
        data = self.file.read(size)
        if len(data) < size:
            raise EOFError
        return data

    def receive_until(self, condition=lambda: False):
        try:
            while not self.ending and not condition():
                self.receive()
        except TimeoutError:
            self.ending = "silence"
        except (EOFError, OSError):
            self.ending = "hang-up"

    def expect(self, text):
        self.receive_until(lambda: any(text.encode() in data for data in self.received.values()))

    def leave(self):
        self.ending = self.ending or "left"
        self.file.close()
        self.socket.close()


class WebSocket(Client):
    def __init__(self, connection, method, path, offers):
        fields = ["Upgrade: websocket", "Sec-WebSocket-Version: 13", f"Sec-WebSocket-Key: {'A' * 22}=="]
        offer = [f"Sec-WebSocket-Protocol: {', '.join(offers)}"] * bool(offers)
        super().__init__(connection, method, path, fields + offer)
        self.protocol = self.headers["Sec-WebSocket-Protocol"] or ""
        self.is_base64 = "base64" in self.protocol
        self.first = None

    def frame(self, opcode, text, is_last=True):
        data = text.encode()
        length = bytes([0x80 + len(data)]) if len(data) < 126 else struct.pack(">BH", 0x80 + 126, len(data))
        # A mask of zeros leaves the data as they are.
        self.write(bytes([0x80 * is_last + opcode]) + length + bytes(4) + data)

    def send(self, channel, text, form="whole"):
        message = chr(ord("0") + channel) + base64.b64encode(text.encode()).decode() if self.is_base64 else chr(channel) + text
        opcode = TEXT if self.is_base64 else BINARY
        if form == "other-opcode":
            opcode = TEXT + BINARY - opcode
        if form == "fragments":
            self.frame(opcode, message[:5], is_last=False)
            return self.frame(CONTINUATION, message[5:])
        self.frame(opcode, message)

    def close(self, channel):
        self.write(bytes([0x80 + BINARY, 0x82, 0, 0, 0, 0, 255, channel]))

    def receive(self):
        first, size = self.read(2)
        if size >= 126:
            size = int.from_bytes(self.read(2 if size == 126 else 8))
        opcode, message = first & 0xF, self.read(size)
        if opcode == CLOSE:
            self.ending = f"close {int.from_bytes(message[:2])}"
        if opcode in (TEXT, BINARY):
            self.first = self.first or f"opcode {opcode}: {message[:20]}"
            channel = message[0] - ord("0") * self.is_base64
            self.received[channel] += base64.b64decode(message[1:]) if self.is_base64 else message[1:]


class SPDY(Client):
    """Has a stream for each of `channels`, whose identifier is twice the channel's number plus one."""

    first = None

    def __init__(self, connection, method, path, offers, channels):
        versions = [f"X-Stream-Protocol-Version: {offer}" for offer in offers]
        super().__init__(connection, method, path, ["Upgrade: SPDY/3.1", *versions])
        self.protocol = self.headers["X-Stream-Protocol-Version"] or ""
        self.compressor = zlib.compressobj()
        self.replies = 0
        if self.status == 101:
            for channel in channels:
                self.open(channel)
            self.receive_until(lambda: self.replies == len(channels))

    def open(self, channel):
        texts = [b"streamtype", [b"stdin", b"stdout", b"stderr", b"error", b"resize"][channel]]
        headers = struct.pack(">I", 1) + b"".join(struct.pack(">I", len(text)) + text for text in texts)
        compressed = self.compressor.compress(headers) + self.compressor.flush(zlib.Z_SYNC_FLUSH)
        body = struct.pack(">IIH", 2 * channel + 1, 0, 0) + compressed
        self.write(struct.pack(">HHI", 0x8003, SYN_STREAM, len(body)) + body)

    def send(self, channel, text, form="whole"):
        self.write(struct.pack(">II", 2 * channel + 1, len(text)) + text.encode())

    def close(self, channel):
        self.write(struct.pack(">II", 2 * channel + 1, 1 << 24))

    def receive(self):
        head, size = struct.unpack(">II", self.read(8))
        data = self.read(size & 0xFFFFFF)
        is_control = head >> 31
        if not is_control:
            self.received[head // 2] += data
        elif head & 0xFFFF == SYN_REPLY:
            self.replies += 1
