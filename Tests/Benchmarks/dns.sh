#!/bin/bash
# A part of `make bench NAME=network`: the DNS server's rate, processor time and memory with 100,000 names of the cluster,
# beside dnsmasq with the same names and the program COREDNS, if that is set. Of those NAMES, DNS_SERVICES have a
# ClusterIP, and the rest are endpoints' hostnames.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
names=${NAMES:-100000}

up --detach --skip-phases addon --service-cidr 10.96.0.0/12
python3 - $D ${DNS_SERVICES:-2000} $names <<'PYTHON' || exit 1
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
Client().send_all(("POST", f"/{group}/namespaces/default/{resource}", body) for group, resource, body in objects)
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
$M dns --kubeconfig $D/kubeconfig --address 127.0.0.1 --port 5301 --resolv-conf $D/resolv.conf > $D/dns.log 2>&1 &
ours=$!
dnsmasq --keep-in-foreground --conf-file=/dev/null --pid-file= --user=root --port=5302 --listen-address=127.0.0.1 \
    --bind-interfaces --no-resolv --no-hosts --addn-hosts=$D/hosts --local=/cluster.local/ &
servers=("$CONTENDER $ours 5301" "dnsmasq $! 5302")
is_denied() { [[ $(busybox nslookup -type=a -port=$1 none.default.svc.cluster.local 127.0.0.1) = *NXDOMAIN* ]]; }
until_true is_denied 5301; until_true is_denied 5302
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
    "$COREDNS" -conf $D/Corefile > $D/coredns.log 2>&1 &
    servers+=("coredns $! 5303")
    until_true is_denied 5303
fi
for server in "${servers[@]}"; do
    read -r name pid _ <<< $server
    report "DNS, $names names" "anonymous memory (MiB)" $(memory_of $pid) $name
done

# measure ROW CONTENDER PID PORT QUERIES CODE [OPTION…]: the rate of the replies with this code, and the CPU time of each.
measure() {
    local before=$(cpu_of $3)
    dnsperf -s 127.0.0.1 -p $4 -d $D/$5 -l 3 -t 1 -q 100 "${@:7}" > $D/dnsperf.log 2>&1
    local count=$(grep -oP "Response codes:.*$6 \K[0-9]+" $D/dnsperf.log)
    [ -n "$count" ] || fail "$2 has not answered"
    report "$1" "rate (1/s)" $((count / 3)) $2
    report "$1" "CPU (µs)" $(jq -n "($(cpu_of $3) - $before) * 1000 / $count") $2
}
for kind in Services:NOERROR endpoints:NOERROR denials:NXDOMAIN; do
    [ -s $D/${kind%:*} ] || continue
    for server in "${servers[@]}"; do measure "DNS, ${kind%:*}" $server ${kind/:/ }; done
done

dnsperf -s 127.0.0.1 -p 5301 -a 127.0.0.2 -d $D/flood -l 3 -t 1 -q 1000 > /dev/null 2>&1 & flood=$!
measure "DNS, 1,000 queries a second beside a flood" ${servers[0]} Services NOERROR -Q 1000
wait $flood
report "DNS, 1,000 queries a second beside a flood" "anonymous memory (MiB)" $(memory_of $ours)
