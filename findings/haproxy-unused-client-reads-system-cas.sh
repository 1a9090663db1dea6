#!/bin/bash
# HAProxy 2.6.12 (Debian 12) reads the system's CAs at each start and at each check of a configuration, even if that has
# no TLS at all. They are for its built-in HTTP client, which nothing needs to use. With Debian's CAs this is most of
# the time of a start.
# Seen: the CA file is opened for a plain TCP proxy, and is not opened with `httpclient.ssl.verify none`.
set -euo pipefail
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT; cd "$work"
apt-get download -qq 'haproxy=2.6.12*' liblua5.3-0 libopentracing-c-wrapper0 libopentracing1 strace libunwind8
for package in *.deb; do dpkg-deb -x "$package" root; done
LD_LIBRARY_PATH=$(echo "$PWD"/root/usr/lib/*-linux-gnu)
export LD_LIBRARY_PATH
root/usr/sbin/haproxy -v | grep -F 'version 2.6.12'
cas() {
    printf '%s\n' global "$1" 'listen plain' 'bind 127.0.0.1:18080' 'server a 127.0.0.1:18081' > plain.cfg
    root/usr/bin/strace -o calls -e openat root/usr/sbin/haproxy -c -q -f plain.cfg || return
    if grep -q 'certs/ca-certificates.crt' calls; then echo read; else echo unread; fi
}
seen="$(cas '') $(cas 'httpclient.ssl.verify none')"
echo "$seen"
[ "$seen" = "read unread" ]
