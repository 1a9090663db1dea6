#!/bin/bash
# A part of `make bench NAME=network`: the DNS server's rate, processor time and memory with 100,000 names of the cluster,
# beside dnsmasq with the same names and the program COREDNS, if that is set, in namespaces of this machine.
# Usage: dns.sh MARTLET [SERVICES], where SERVICES of the names have a ClusterIP and the rest are endpoints' hostnames.
set -uo pipefail
export PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@"
M=$(realpath "$1") services=${2:-2000} names=${NAMES:-100000} D=$(mktemp -d)
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig"
until_true() {
    local deadline=$((SECONDS + 60))
    until "$@" >/dev/null 2>&1; do [ $SECONDS -lt $deadline ] || { echo "never: $*"; tail $D/log; exit 1; } >&2; sleep 0.2; done
}
trap '$M reset --force $F >/dev/null; rm -rf $D' EXIT
trap exit INT TERM
ip link set lo up; ip link add up0 up type veth peer name up1; ip link set up1 up
ip address add 192.0.2.1/24 dev up0; ip route add default via 192.0.2.2
row() { printf '%-58s %s\n' "$1" "$2"; }

$M up $F --detach --skip-phases addon --service-cidr 10.96.0.0/12 > $D/up 2>&1 || { tail $D/up >&2; exit 1; }
PYTHONPATH=$(dirname "$0") python3 -B - $D $services $names <<'PYTHON' || exit 1
import random, sys
from apiclient import Client
directory, services, names = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
def address(first, number): return f"10.{first + number // 62500}.{number // 250 % 250}.{number % 250 + 1}"
objects, hosts = [], {}
def service(name, ip):
    spec = {"clusterIP": ip, "ports": [{"name": "http", "port": 80}]}
    objects.append(("api/v1", "services", {"metadata": {"name": name}, "spec": spec}))
for number in range(services):
    hosts[f"service-{number}"] = address(100, number)
    service(f"service-{number}", address(100, number))
for first in range(0, names - services, 100):
    name, members = f"set-{first}", {f"pod-{n}": address(200, first + n) for n in range(100)}
    hosts.update({f"{member}.{name}": ip for member, ip in members.items()})
    service(name, "None")
    objects.append(("apis/discovery.k8s.io/v1", "endpointslices", {
        "metadata": {"name": name, "labels": {"kubernetes.io/service-name": name}}, "addressType": "IPv4",
        "endpoints": [{"hostname": member, "addresses": [ip]} for member, ip in members.items()]}))
Client(directory).send_all(("POST", f"/{group}/namespaces/default/{resource}", body) for group, resource, body in objects)
def write(name, lines): open(f"{directory}/{name}", "w").writelines(line + "\n" for line in lines)
order = random.Random(1).sample(sorted(hosts), len(hosts))
write("hosts", (f"{ip} {name}.default.svc.cluster.local" for name, ip in hosts.items()))
write("Services", (f"{name}.default.svc.cluster.local A" for name in order if "." not in name))
write("endpoints", (f"{name}.default.svc.cluster.local A" for name in order if "." in name))
write("denials", (f"www{number}.example.org.default.svc.cluster.local A" for number in range(10000)))
write("flood", (f"www{number}.example.org A" for number in range(100000)))
PYTHON

# The upstream server is an address that swallows its queries.
ip link add silent up type veth peer name sink; ip link set sink up; ip address add 198.51.100.1/24 dev silent
ip neighbour add 198.51.100.2 lladdr 02:00:00:00:00:02 dev silent; echo "nameserver 198.51.100.2" > $D/resolv.conf
$M dns --kubeconfig $D/kubeconfig --address 127.0.0.1 --port 5301 --resolv-conf $D/resolv.conf > $D/log 2>&1 & ours=$!
dnsmasq --keep-in-foreground --conf-file=/dev/null --pid-file= --user=root --port=5302 --listen-address=127.0.0.1 \
    --bind-interfaces --no-resolv --no-hosts --addn-hosts=$D/hosts --local=/cluster.local/ & theirs=$!
is_denied() { [[ $(busybox nslookup -type=a -port=$1 none.default.svc.cluster.local 127.0.0.1) = *NXDOMAIN* ]]; }
until_true is_denied 5301; until_true is_denied 5302
coredns=
if [ -n "${COREDNS:-}" ]; then
    # These are the plugins of kubeadm's Corefile that a query passes.
    cat > $D/Corefile <<END
.:5303 {
    errors
    kubernetes cluster.local in-addr.arpa ip6.arpa {
        kubeconfig $D/kubeconfig
        pods insecure
        fallthrough in-addr.arpa ip6.arpa
        ttl 30
    }
    prometheus 127.0.0.1:9253
    forward . $D/resolv.conf
    cache 30 {
        disable success cluster.local
        disable denial cluster.local
    }
    loadbalance
}
END
    "$COREDNS" -conf $D/Corefile >> $D/log 2>&1 & coredns=$!
    until_true is_denied 5303
fi
memory() { awk '/^RssAnon/ { print int($2 / 1024) " MiB" }' /proc/$1/status; }
row "DNS: anonymous memory with $names names" "$(memory $ours); dnsmasq $(memory $theirs)${coredns:+; CoreDNS $(memory $coredns)}"

ticks() { awk '{ print $14 + $15 }' /proc/$1/stat; }
# measure PID PORT QUERIES CODE [OPTION…]: the rate of the replies that have this code, and processor time for each.
measure() {
    local before=$(ticks $1)
    dnsperf -s 127.0.0.1 -p $2 -d $D/$3 -l 3 -t 1 -q 100 "${@:5}" > $D/report 2>&1
    local count=$(grep -oP "Response codes:.*$4 \K[0-9]+" $D/report)
    awk -v count=${count:-0} -v ticks=$(($(ticks $1) - before)) -v hertz=$(getconf CLK_TCK) \
        'BEGIN { printf "%d/s at %.1f µs", count / 3, count ? ticks / hertz * 1e6 / count : 0 }'
}
for kind in Services:NOERROR endpoints:NOERROR denials:NXDOMAIN; do
    [ -s $D/${kind%:*} ] || continue
    result="$(measure $ours 5301 ${kind/:/ }); dnsmasq $(measure $theirs 5302 ${kind/:/ })"
    row "DNS: ${kind%:*}, rate and processor time a query" "$result${coredns:+; CoreDNS $(measure $coredns 5303 ${kind/:/ })}"
done

dnsperf -s 127.0.0.1 -p 5301 -a 127.0.0.2 -d $D/flood -l 3 -t 1 -q 1000 > /dev/null 2>&1 & flood=$!
result=$(measure $ours 5301 Services NOERROR -Q 1000); wait $flood
row "DNS: of 1,000 queries a second beside a flood, answered" "${result% at*}; memory $(memory $ours)"
