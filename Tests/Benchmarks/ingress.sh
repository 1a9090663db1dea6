#!/bin/bash
# Prints the requests a second that a cluster's HAProxy passes, with 1,000 hosts and paths, beside those of an HAProxy
# that does nothing but pass them on. Both have the same backend; they take turns, and the median counts. With few
# processors the load takes them from the proxy, so that its processor time for a request is printed as well.
# Then it prints the time until a change is served beside 5,000 Ingresses.
# Usage: ingress.sh MARTLET. QUICK=1 for a short look.
# shellcheck source=isolated-node.sh
. "$(dirname "$0")/isolated-node.sh"
rounds=$([ -z "${QUICK:-}" ] && echo 7 || echo 1)
trap 'kill $(cat $D/bare.pid) || true; $M reset --force $F >/dev/null; rm -rf $D' EXIT
$M up $F --detach >/dev/null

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
    "$(dirname "$M")/mctl" create -f - >/dev/null
curl -sf -o /dev/null --retry 20 --retry-delay 1 --retry-all-errors --noproxy '*' -H 'Host: h50.test' 192.0.2.1/p5
# The kernel shares the processors out by control groups.
group=$(grep -om 1 'martlet.*-ingress$' /proc/$(cat $D/state/ingress/haproxy.pid)/cgroup || echo none)
# shellcheck disable=SC2044 # The names of control groups have no spaces.
for directory in $(find /sys/fs/cgroup -maxdepth 2 -name $group); do cat $D/bare.pid > $directory/cgroup.procs; done

ticks() { for pid in $(pgrep -f "haproxy.* $1"); do cat /proc/$pid/stat; done | awk '{ sum += $14 + $15 } END { print sum }'; }
# measure PORT CONFIGURATION: requests a second, and the proxy's microseconds for one.
measure() {
    local before=$(ticks $2)
    wrk -t 1 -c 32 -d 2s -H 'Host: h50.test' "http://192.0.2.1:$1/p5/$RANDOM" > $D/load
    ! grep -E 'Non-2xx|Socket errors' $D/load >&2 || exit 1
    awk -v ticks=$(($(ticks $2) - before)) '/requests in/ { count = $1 } /^Requests/ { print $2, ticks * 10000 / count }' $D/load
}
for _ in $(seq $rounds); do
    measure 81 $D/bare.cfg >> $D/bare
    measure 82 $D/bare.cfg >> $D/fields
    measure 80 $D/state/ingress >> $D/ours
done
median() { cut -d ' ' -f $2 $D/$1 | sort -n | sed -n "$(((rounds + 1) / 2))p"; }
echo $(median ours 1) $(median bare 1) $(median ours 2) $(median bare 2) $(median fields 1) | awk '{
    printf "ingress, 1,000 paths: %d requests/s, bare HAProxy %d: %.0f %% (aim: 90)\n", $1, $2, 100 * $1 / $2
    printf "ingress, beside an HAProxy that only sets X-Forwarded-*: %.0f %% of its %d\n", 100 * $1 / $5, $5
    printf "ingress, processor time: %.1f us a request, bare HAProxy %.1f\n", $3, $4 }'
python3 -B "$(dirname "$0")/ingresses.py" $D $([ -z "${QUICK:-}" ] && echo 5000 || echo 500) $rounds
