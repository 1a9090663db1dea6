# shellcheck shell=bash

# corefile TEXT: sets the Corefile of the cluster's DNS.
corefile() {
    jq -n --arg text "$1" '{apiVersion: "v1", kind: "ConfigMap",
        metadata: {name: "coredns"}, data: {Corefile: $text}}' | apply -n kube-system
}

# resolve NAME: prints the IPv4 addresses that the node's DNS server has for a name.
resolve() { busybox nslookup -type=a -timeout=2 -port=10053 $1 192.0.2.1 | sed -nE 's/^Address: ([0-9.]+)$/\1/p'; }

# udp ARGUMENT...: runs udp.py.
udp() { python3 -S $HERE/udp.py "$@"; }

# echo_endpoint PORT: makes a UDP port of the machine the only endpoint of the Service `echo`.
echo_endpoint() {
    apply << END
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice,
 metadata: {name: echo, labels: {kubernetes.io/service-name: echo}},
 addressType: IPv4, endpoints: [{addresses: [192.0.2.1]}], ports: [{name: "", port: $1, protocol: UDP}]}
END
}

# proxy_table: prints the name of the service proxy's table, which is the one with the cluster IP of the DNS.
proxy_table() { nft list ruleset inet | awk '$1 == "table" { name = $3 } /10\.96\.0\.10 / && !seen++ { print name }'; }

# policy_tables: prints the tables that enforce NetworkPolicies.
policy_tables() { nft list tables | sed -n /policy/p; }

# admin_policy Admin|BaselineAdmin NAME FIELDS: applies a policy of that tier to all namespaces.
admin_policy() {
    kubectl apply -f - << END
---
{apiVersion: policy.networking.k8s.io/v1alpha1, kind: $1NetworkPolicy, metadata: {name: $2},
 spec: {subject: {namespaces: {}}, $3}}
END
}
