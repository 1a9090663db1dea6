# shellcheck shell=bash
for port in 7001 7002; do
    python3 -c 'import socket, sys
server = socket.socket(type=socket.SOCK_DGRAM); server.bind(("192.0.2.1", int(sys.argv[1])))
while True: server.sendto(sys.argv[1].encode(), server.recvfrom(9)[1])' $port >/dev/null 2>&1 &
done
ask() {
    python3 -c 'import socket, sys
client = socket.socket(type=socket.SOCK_DGRAM); client.bind(("", 20000 + int(sys.argv[2])))
client.settimeout(3); client.sendto(b"?", (sys.argv[1], int(sys.argv[2]))); print(client.recv(9).decode())' "$@"
}
prints() { local text=$1; shift; [ "$("$@")" = "$text" ]; }
both() { until_true prints $1 ask 10.96.0.77 7 && until_true prints $1 ask 192.0.2.1 30007; }
slice() {
    k apply -f - >/dev/null <<YAML
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: echo, labels: {kubernetes.io/service-name: echo}}
addressType: IPv4
endpoints: [{addresses: [192.0.2.1]}]
ports: [{name: "", port: $1, protocol: UDP}]
YAML
}
