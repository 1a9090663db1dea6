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

# make_site NAME NETWORK NUMBER: puts a host at NETWORK.1NUMBER behind a router, whose public address is 203.0.113.NUMBER.
# The router lets nothing in. The host `internet` must exist.
make_site() {
    local router=$1-router
    make_host $1 && make_host $router &&
        plug_in internet world $1 $router wan && add_address $router wan 203.0.113.$3/24 &&
        add_cable $router lan $1 up0 && add_address $router lan $2.1/24 && add_address $1 up0 $2.1$3/24 $2.1 &&
        make_router $router &&
        on $router nft 'table ip nat { chain out { type nat hook postrouting priority 100; oifname wan masquerade; }; }'
}

# make_sites: makes the host `cloud` behind 1:1 NAT, and `home` and `shed` behind routers whose networks have one range.
make_sites() {
    make_host internet && add_switch internet world &&
        make_site cloud 10.0.0 1 && make_site home 192.168.1 2 && make_site shed 192.168.1 3 &&
        on cloud-router nft 'table ip nat { chain in { type nat hook prerouting priority -100
            iifname wan dnat to 10.0.0.11; }; }'
}

# renumber SITE NUMBER: gives a site's router another public address, so that it forgets all connections.
renumber() { on $1-router sh -ec "ip address flush wan; ip address add 203.0.113.$2/24 dev wan"; }

# start_lan CONTROL_PLANES WORKERS: starts a cluster of the hosts m1, m2… at 198.51.100.11 and on, each with a pod.
# Each runs a program of its own, NAME/martlet. The array `machines` has their names.
start_lan() {
    local number name
    machines=()
    another_program $M old || return
    add_switch self lan && add_address self lan 198.51.100.1/24 || return
    for number in $(seq $(($1 + $2))); do
        name=m$number machines+=("$name")
        make_host $name && plug_in self lan $name $name up0 &&
            add_address $name up0 198.51.100.1$number/24 198.51.100.1 &&
            mkdir $name && ln old $name/martlet && ln -s ${M%/*}/containerd-shim-martlet-v1 $name || return
        if [ $number = 1 ]; then
            quietly own m1 init --state-dir $D/m1-state --kubeconfig $D/m1.kubeconfig &&
                sed s/127.0.0.1/198.51.100.11/ $D/m1.kubeconfig > $KUBECONFIG
        else
            join_lan $name $((number <= $1))
        fi && add_image $D/$name && quietly run_on $name $name $IMAGE || return
    done
    await pods "length == ${#machines[@]} and all(ready)"
}

# own HOST ARGUMENT...: runs a host's own program on it, for its node.
own() { on $1 $D/work/$1/martlet "${@:2}" --data-dir $D/$1; }

# join_lan HOST IS_CONTROL_PLANE: runs on a host the line that m1 prints for a control plane (1) or a worker (0).
join_lan() {
    local line
    if [ $2 = 1 ]; then
        line="$(own m1 certs upload | grep -o 'join .*' | tail -n 1) --kubeconfig $D/$1.kubeconfig"
    else
        line=$(martlet token create --print-join-command --kubeconfig $KUBECONFIG | grep -o 'join .*')
    fi
    quietly own $1 $line --state-dir $D/$1-state
}

# programs: prints for each host whether it runs, and whether it has, the program `new` or the old one.
programs() {
    local name file
    for name in "${machines[@]}"; do
        echo $name $(for file in /proc/$(< $D/$name-state/martlet.pid)/exe $name/martlet; do
            [ "$(another_program $file)" = new ] && echo new || echo old
        done)
    done
}

# upgrade_all ARGUMENT...: upgrades all hosts from m1, and prints all but its plan and its times.
upgrade_all() {
    on m1 $M upgrade apply --all-nodes --data-dir $D/m1 --observe 1s "$@" > upgrade.log 2>&1
    local status=$?
    sed -nE '/^(The new|  SHA|NODE|m[0-9] +(control|worker))/d; s/^  ✓ (.*[^ ]) +[0-9.]+ ?m?s$/✓ \1/; /^  …/d; p' upgrade.log
    return $status
}

# during_trial HOST COMMAND: runs a command in the background, when a host next waits for its confirmation.
during_trial() { { until [ -e $D/$1/upgrade/unconfirmed ]; do sleep 0.05; done; "${@:2}"; } & }

# lose_power HOST: kills the node and the upgrade's step on a host, and starts the host's own program.
lose_power() { pkill -KILL -f -- "--data-dir $D/$1( |$)"; until_true own $1 up --detach; }
