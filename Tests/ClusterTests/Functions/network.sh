# shellcheck shell=bash
# Servers, clients and neighbours for the tests of the network.

# make_outside: puts another host at the end of the link up0. It is the router, with 192.0.2.2 and 2001:db8::2.
make_outside() {
    make_host outside && ip link set up1 netns ${host[outside]} && add_address outside up1 192.0.2.2/24 &&
        outside ip address add 2001:db8::2/64 dev up1 nodad
}

# outside COMMAND: runs a command on that host.
outside() { on outside "$@"; }

# add_ipv6: gives the machine the address 2001:db8::1 and a default route.
add_ipv6() { ip address add 2001:db8::1/64 dev up0 nodad && ip route add default via 2001:db8::2; }

# bracketed ADDRESS: prints an address as a URL has it.
bracketed() { if [[ $1 = *:* ]]; then echo "[$1]"; else echo $1; fi; }

# pod_bridge: prints the name of the pods' bridge.
pod_bridge() { ip -br link show type bridge | cut -d ' ' -f 1; }

# network_traces: prints all that a cluster might leave in the machine's network.
network_traces() {
    nft list ruleset
    ip -br link | cut -d ' ' -f 1
    ip -o address show scope global | awk '{ print $2, $4 }'
    ip route
    ip -6 route | grep -v ^fe80
    ip neighbour show nud permanent
    grep . /proc/sys/net/ipv6/conf/{all,up0}/{forwarding,accept_ra}
}

# get ARGUMENT... and get_outside ARGUMENT...: curl on the machine, and on the other host. They soon give up, which
# suits the prompt `~`. A request that is made only once needs a longer -m.
get() { curl -sSfg -m 2 --noproxy '*' "$@"; }
get_outside() { outside curl -sSfg -m 2 --noproxy '*' "$@"; }

# fetch POD HOST: prints the answer that a pod gets from a web server within a second, or else "timed out".
fetch() {
    local answer
    answer=$(timeout 60 kubectl exec $1 -- busybox timeout 1 wget -qO- "http://$2" 2>&1)
    set -- $?
    if [[ $answer =~ exit\ code\ (143|124) ]]; then echo "timed out"; else echo "$answer" && return $1; fi
}

# plain_pod NAME [NODE]: creates a pod with the label app=NAME, which serves its name at port 8080.
plain_pod() {
    apply << END
{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {app: $1}},
 spec: {nodeName: "$2", terminationGracePeriodSeconds: 1, containers: [{name: c, image: "$IMAGE"}]}}
END
}

# published_pod NAME [NODE]: such a pod that logs its clients, and has a probe, the host port 8081 and a NodePort
# Service of all address families.
published_pod() {
    apply << END
{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {app: $1}},
 spec: {nodeName: "$2", terminationGracePeriodSeconds: 1, containers: [{name: c, image: "$IMAGE",
   command: [sh, -c, 'hostname > /www/index.html; exec httpd -f -v -p 8080 -h /www'],
   ports: [{containerPort: 8080, hostPort: 8081}],
   readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1, timeoutSeconds: 10}}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: $1},
 spec: {type: NodePort, ipFamilyPolicy: PreferDualStack, selector: {app: $1}, ports: [{port: 80, targetPort: 8080}]}}
END
}

# balance NAME PORT [FIELDS]: creates a LoadBalancer Service for the pod `web`.
balance() {
    apply << END
{apiVersion: v1, kind: Service, metadata: {name: $1},
 spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: $2, targetPort: 8080}], $3}}
END
}

# balancer_problem NAME: waits until a Service's status says why it has no load balancer, and prints that.
balancer_problem() {
    await service/$1 '.status.conditions[0].message | length > 0' && field service/$1 '.status.conditions[0].message'
}

# policy NAME FIELDS: applies a NetworkPolicy.
policy() { apply <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1}, spec: {$2}}"; }

# node_may NODE ARGUMENT...: `kubectl auth can-i` for a node.
node_may() { kubectl auth can-i --as system:node:$1 --as-group system:nodes "${@:2}"; }

# start_nodes COUNT [FLAG...]: starts a cluster of several nodes, all of which have $IMAGE.
start_nodes() {
    local directory
    quietly martlet up $F --nodes "$@" || return
    for directory in "$D"/data/nodes/node-*/; do add_image ${directory%/} || return; done
    await serviceaccount/default '. != null'
}
