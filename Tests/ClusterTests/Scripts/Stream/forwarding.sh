# shellcheck shell=bash
# Sends to an echo server on several connections at once, and says whether everything came back.
cat > $D/echo.py <<'PY'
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
PY
kubectl exec pod -- nc -ll -p 8080 -e cat >/dev/null 2>&1 &
until_true listens pod
port=18000
for protocol in websocket spdy; do
    use_$protocol; port=$((port + 2))
    kubectl port-forward pod/pod $port:8080 $((port + 1)):81 > $D/log 2>&1 &
    until_true grep -q "$((port + 1)) -> 81" $D/log
    echo "== $protocol"
    timeout 120 python3 $D/echo.py $port $size_bytes 1
    timeout 120 python3 $D/echo.py $port $((size_bytes / 10)) 5
    timeout 60 python3 $D/echo.py $((port + 1)) 10 1
    until_true grep -q lost $D/log
    grep -oE 'an error occurred forwarding [0-9]+ -> 81: error forwarding port 81 to pod' $D/log
    grep -oE '127.0.0.1:81: connect: connection refused' $D/log
done
