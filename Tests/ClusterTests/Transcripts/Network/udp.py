"""udp.py serve PORT answers each datagram with its port. udp.py ask HOST PORT prints such an answer."""
import socket
import sys

port = int(sys.argv[-1])
channel = socket.socket(type=socket.SOCK_DGRAM)
if sys.argv[1] == "serve":
    channel.bind(("192.0.2.1", port))
    while True:
        channel.sendto(str(port).encode(), channel.recvfrom(9)[1])
else:
    # The client always has the same port, and so keeps its conntrack entry.
    channel.bind(("", 20000 + port))
    channel.settimeout(1)
    channel.sendto(b"?", (sys.argv[2], port))
    print(channel.recv(9).decode())
