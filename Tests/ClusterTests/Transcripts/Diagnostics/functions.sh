# shellcheck shell=bash
# Functions for the transcripts about `martlet status` and `martlet check`.

# make_gateway: makes 192.0.2.2 a machine of its own with a name server, which /etc/resolv.conf then names.
make_gateway() {
    make_host gateway && ip link set up1 netns ${host[gateway]} && add_address gateway up1 192.0.2.2/24 || return
    on gateway python3 $HERE/name-server.py &
    until_true on gateway grep ':0035 ' /proc/net/udp &&
        echo 'nameserver 192.0.2.2' > /etc/resolv.conf
}

# await_no_leftovers: waits until the namespaces and the volumes of all checks are gone.
await_no_leftovers() {
    await namespaces 'all(.metadata.name | startswith("martlet-check") | not)' && await persistentvolumes gone
}

# switch_off FILE: sets a kernel setting to 0 until it is unmounted. Martlet would switch it on again, if it could.
switch_off() { echo 0 > zero && echo 0 > $1 && mount --bind -o ro zero $1; }
