# shellcheck shell=bash

# name_server ADDRESS: makes this the machine's only name server.
name_server() { echo "nameserver $1" > /etc/resolv.conf; }

# node_ips: prints the addresses of the Node.
node_ips() { field nodes '..addresses[?(@.type=="InternalIP")].address'; }

# logged TEXT: prints the lines of the nodes' logs that contain a text.
logged() { find $D -maxdepth 5 -name martlet.log -exec grep -h -- "$1" {} +; }

# await_address ADDRESS: waits until all objects that hold the node's address have this one, and no other.
await_address() {
    local wanted="[\"$1\"]"
    await nodes "[.[].status.addresses[] | select(.type == \"InternalIP\").address] == $wanted" &&
        await endpoints/kubernetes "[.subsets[].addresses[].ip] == $wanted" &&
        await endpointslice/kube-dns "[.endpoints[].addresses[]] == $wanted" -n kube-system &&
        await service/balanced "[.status.loadBalancer.ingress[].ip] == $wanted" &&
        await ingress/hello "[.status.loadBalancer.ingress[].ip] == $wanted" &&
        await pods "map(.status.hostIP) | unique == $wanted"
}
