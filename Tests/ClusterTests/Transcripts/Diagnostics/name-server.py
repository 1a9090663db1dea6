"""A name server that sends each query back as the response."""
import socket

server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("0.0.0.0", 53))
while True:
    query, client = server.recvfrom(512)
    server.sendto(query[:2] + bytes([query[2] | 128]) + query[3:], client)
