#!/bin/bash
# A part of `make bench NAME=network`: the requests a second that a cluster's HAProxy passes, with 1,000 hosts and paths,
# beside an HAProxy that does nothing but pass them on. Both have the same backend. With few processors the load takes
# them from the proxy, so that its processor time for a request is reported as well.
# Then it measures the time until a change is served beside 5,000 Ingresses.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
set -e
rounds=$(size 7 1)
trap 'kill $(cat $D/bare.pid) || true; reset' EXIT
up --detach

# plain NAME LINES: an HAProxy of our own.
plain() {
    printf '%s\n' defaults 'mode http' 'timeout connect 2s' 'timeout client 60s' 'timeout server 60s' "listen $1" \
        "${@:2}" > $D/$1.cfg
    haproxy -D -f $D/$1.cfg -p $D/$1.pid
}
plain backend 'bind :8080' 'http-request return status 200 content-type text/plain string hello'
# The second listener also sets the fields that every ingress must.
plain bare 'bind :81' 'server backend 192.0.2.1:8080' 'listen fields' 'bind :82' 'server backend 192.0.2.1:8080' \
    'http-request set-header x-'{'real-ip %[src]',forwarded-{'for %[src]','proto http','port 80','host %[hdr(host)]'}}

jq -n '{apiVersion: "v1", kind: "List", items: [
    {apiVersion: "v1", kind: "Service", metadata: {name: "web"}, spec: {ports: [{port: 80}]}},
    {apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", addressType: "IPv4", ports: [{name: "", port: 8080}],
        metadata: {name: "web", labels: {"kubernetes.io/service-name": "web"}}, endpoints: [{addresses: ["192.0.2.1"]}]},
    {apiVersion: "networking.k8s.io/v1", kind: "Ingress", metadata: {name: "web"}, spec: {rules: [range(100) |
        {host: "h\(.).test", http: {paths: [range(10) |
            {path: "/p\(.)", pathType: "Prefix", backend: {service: {name: "web", port: {number: 80}}}}]}}]}}]}' |
    mctl create -f - >/dev/null
curl -sf -o /dev/null --retry 20 --retry-delay 1 --retry-all-errors --noproxy '*' -H 'Host: h50.test' 192.0.2.1/p5
# The kernel shares the processors out by control groups.
group=$(grep -om 1 'martlet.*-ingress$' /proc/$(cat $D/state/ingress/haproxy.pid)/cgroup || echo none)
# shellcheck disable=SC2044 # The names of control groups have no spaces.
for directory in $(find /sys/fs/cgroup -maxdepth 2 -name $group); do cat $D/bare.pid > $directory/cgroup.procs; done

# measure CONTENDER PORT CONFIGURATION
measure() {
    local pids=$(pgrep -f "haproxy.* $3")
    local before=$(cpu_of $pids)
    wrk -t 1 -c 32 -d 2s -H 'Host: h50.test' "http://192.0.2.1:$2/p5/$RANDOM" > $D/wrk.log
    ! grep -qE 'Non-2xx|Socket errors' $D/wrk.log || fail "requests have failed"
    local used=$(($(cpu_of $pids) - before))
    report "ingress, 1,000 paths" "rate (1/s)" $(awk '/^Requests/ { print $2 }' $D/wrk.log) $1
    report "ingress, 1,000 paths" "CPU (µs)" $(awk -v used=$used '/requests in/ { print used * 1000 / $1 }' $D/wrk.log) $1
}
for _ in $(seq $rounds); do
    measure haproxy 81 $D/bare.cfg
    measure haproxy-forwarded 82 $D/bare.cfg
    measure $CONTENDER 80 $D/state/ingress
done
python3 $here/ingresses.py $(size 5000 500) $rounds
