"""Sends to an echo server on several connections at once, and says whether everything came back.

Usage: echo.py PORT BYTES CONNECTIONS
"""
import os, socket, sys, threading
port, size, count = map(int, sys.argv[1:4])
data = os.urandom(size)
results = []
def send(s):
    try: s.sendall(data); s.shutdown(socket.SHUT_WR)
    except OSError: pass
def run():
    s = socket.create_connection(("127.0.0.1", port))
    sender = threading.Thread(target=send, args=(s,))
    sender.start()
    received = bytearray()
    while len(received) < size:
        try: piece = s.recv(1 << 16)
        except OSError: break
        if not piece: break
        received += piece
    sender.join()
    results.append("whole" if received == data else "broken")
threads = [threading.Thread(target=run) for _ in range(count)]
for t in threads: t.start()
for t in threads: t.join()
print(*results)
