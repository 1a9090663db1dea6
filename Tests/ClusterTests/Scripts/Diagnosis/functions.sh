# shellcheck shell=bash
# say NAME COMMAND: a section with the output of a martlet command, and its exit status.
say() { echo "== $1"; shift; $M "$@" $F 2>&1; echo "status $?"; }
# The gateway, 192.0.2.2, is a machine of its own. Its name server sends each query back as the response.
unshare --net python3 -c '
import socket
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("0.0.0.0", 53))
while True:
    query, client = server.recvfrom(512)
    server.sendto(query[:2] + bytes([query[2] | 128]) + query[3:], client)' &
gateway=$!
until_true grep -q ':0035 ' /proc/$gateway/net/udp
ip link set up1 netns $gateway
nsenter -t $gateway -n sh -c 'ip address add 192.0.2.2/24 dev up1; ip link set up1 up; ip link set lo up'
echo 'nameserver 192.0.2.2' > $D/resolv.conf; mount --bind $D/resolv.conf /etc/resolv.conf
has_no_leftovers() { ! kubectl get pv,namespaces -o name | grep -q -e pvc- -e martlet-check; }
