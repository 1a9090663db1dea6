#!/bin/bash
# slirp4netns 1.2.0 with libslirp 4.7.0 listens at a port of `add_hostfwd` with a backlog of 1, whatever somaxconn is.
# Of clients that connect together, some therefore wait for the retransmission of their SYN.
# Seen: "backlog 1".
set -euo pipefail
# In a network of its own, which ends with all that was started in it.
[ $$ = 1 ] || {
    directory=$(mktemp -d)
    trap 'rm -rf "$directory"' EXIT
    (cd "$directory" && apt-get download -qq 'slirp4netns=1.2.0-*' 'libslirp0=4.7.0-*' 2>/dev/null)
    for package in "$directory"/*.deb; do dpkg --extract "$package" "$directory"; done
    unshare --map-root-user --net --pid --fork --mount-proc --kill-child bash "$0" "$directory"
    exit
}
cd "$1"
export PATH=$1/usr/bin:$PATH:/usr/sbin
ip link set lo up
touch guest && unshare --net=guest true
LD_LIBRARY_PATH=$(echo "$1"/usr/lib/*-linux-gnu) slirp4netns --api-socket api --netns-type path guest tap0 >/dev/null 2>&1 &
for _ in $(seq 100); do [ -n "$(ss -Hlx src api)" ] || sleep 0.1; done
python3 - << 'END'
import socket

api = socket.socket(socket.AF_UNIX)
api.connect("api")
api.sendall(b'{"execute": "add_hostfwd", "arguments": {"proto": "tcp", "host_port": 8080, "guest_port": 80}}')
api.shutdown(socket.SHUT_WR)
assert b"return" in api.recv(100)
END
seen=$(ss -Hltn sport 8080 | awk '{ print "backlog", $3 }')
echo "$seen"
[ "$seen" = "backlog 1" ]
