# shellcheck shell=bash

# add_helm_image: gives the node the image `martlet.local/helm:1`, with Helm and busybox.
add_helm_image() {
    local tool
    install -D -t helm/bin /bin/busybox "$(type -P helm)" || return
    for tool in sh awk; do ln -s busybox helm/bin/$tool; done
    image_archive martlet.local/helm:1 helm '{}' | quietly martlet image import - --data-dir $D/data
}

# make_chart: writes the chart `shop` into a repository in `charts`. Its ConfigMap has all of its values.
make_chart() {
    mkdir -p shop/templates charts && echo '{apiVersion: v2, name: shop, version: 1.0.0}' > shop/Chart.yaml &&
        cat > shop/templates/all.yaml << 'END' &&
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  values: {{ toJson .Values | quote }}
{{ if .Values.broken }}{{ fail "the shop is closed" }}{{ end }}
END
        quietly helm package shop -d charts && quietly helm repo index charts
}

# chart KIND NAME FIELDS [NAMESPACE]: applies a HelmChart or a HelmChartConfig.
chart() { apply -n ${4:-kube-system} <<< "{apiVersion: helm.cattle.io/v1, kind: $1, metadata: {name: $2}, spec: {$3}}"; }

# verdict NAME REASON [NAMESPACE]: waits until a chart's condition Ready has a reason, and prints its message.
verdict() {
    await helmchart/$1 "any(.status.conditions[]?; .type == \"Ready\" and .reason == \"$2\")" -n ${3:-kube-system} &&
        field helmchart/$1 '.status.conditions[?(@.type=="Ready")].message' -n ${3:-kube-system}
}

# make_host NAME: makes a host without links. `${host[NAME]}` is then a process on it.
make_host() {
    declare -gA host
    unshare -n -u sh -c "ip link set lo up && hostname $1 && exec sleep infinity" > /dev/null 2>&1 &
    host[$1]=$!
    disown
    until_true on $1 grep -x $1 /proc/sys/kernel/hostname
}

# make_site NAME NETWORK NUMBER: puts a host at NETWORK.1NUMBER behind a router, whose public address is 203.0.113.NUMBER.
# The router lets nothing in. The host `internet` must exist.
make_site() {
    local router=$1-router
    make_host $1 && make_host $router &&
        ip link add wan netns ${host[$router]} type veth peer name $1 netns ${host[internet]} &&
        ip link add lan netns ${host[$router]} type veth peer name up0 netns ${host[$1]} &&
        on internet ip link set $1 master world up &&
        on $router sh -ec "ip address add 203.0.113.$3/24 dev wan; ip address add $2.1/24 dev lan
            ip link set wan up; ip link set lan up; echo 1 > /proc/sys/net/ipv4/ip_forward
            nft 'table ip nat { chain out { type nat hook postrouting priority 100; oifname wan masquerade; }; }'" &&
        on $1 sh -ec "ip address add $2.1$3/24 dev up0; ip link set up0 up; ip route add default via $2.1"
}

# make_sites: makes the host `cloud` behind 1:1 NAT, and `home` and `shed` behind routers whose networks have one range.
make_sites() {
    make_host internet && on internet sh -ec 'ip link add world type bridge; ip link set world up' &&
        make_site cloud 10.0.0 1 && make_site home 192.168.1 2 && make_site shed 192.168.1 3 &&
        on cloud-router nft 'table ip nat { chain in { type nat hook prerouting priority -100
            iifname wan dnat to 10.0.0.11; }; }'
}

# renumber SITE NUMBER: gives a site's router another public address, so that it forgets all connections.
renumber() { on $1-router sh -ec "ip address flush wan; ip address add 203.0.113.$2/24 dev wan"; }
