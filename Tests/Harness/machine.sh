# shellcheck shell=bash
# The work of a machine's first process (machine.py): it prepares and removes the machine, and keeps a shared cluster.

prepare_machine() {
    [ $$ = 1 ] || { echo "this is not the first process of a PID namespace"; return 1; }
    # This also runs when the harness is killed, since the shell's input ends then.
    trap remove_machine EXIT
    trap exit PIPE
    make_private_etc && mkdir "$D" && hostname machine && ip link set lo up && add_uplink
}

# Tests may change /etc, and must not see what a cluster of the host keeps there, as that of make up does.
make_private_etc() {
    local upper=$D.harness/etc work=$D.harness/etc-work
    # These files are copied, since in a container they are mounts, which an overlay does not show.
    mkdir "$upper" "$work" && cp /etc/hosts "$upper" || return
    # A name server in a default range, as in a pod of another cluster, would move that range.
    grep -svE '^nameserver +10\.(9[6-9]|10[0-9]|11[01]|244)\.' /etc/resolv.conf > "$upper/resolv.conf"
    # Each of these devices is a whiteout: it also hides what the host creates later.
    mknod "$upper/cni" c 0 0 && mknod "$upper/martlet" c 0 0 && mknod "$upper/crictl.yaml" c 0 0 &&
        mount -t overlay -o "lowerdir=/etc,upperdir=$upper,workdir=$work" none /etc
}

# Cgroups and files do not go with the namespaces.
remove_machine() {
    local state
    # After an interruption the test's shell is still there. Its parent is outside of the namespace.
    pgrep --parent 0 | grep -vx 1 | xargs -r kill -KILL
    # shellcheck disable=SC2086 # $F holds several arguments.
    if [ -e "$D/state" ] || [ -e "$D/data" ]; then timeout 120 "$M" reset $F; fi
    # These are the nodes of Functions/hosts.sh.
    for state in "$D"/*-state; do
        [ ! -d "$state" ] || timeout 120 "$M" reset --data-dir "${state%-state}" --state-dir "$state"
    done
    findmnt -rno TARGET | grep "^$D/" | sort -r | xargs -r umount -l
    rm -rf --one-file-system "$D" "$D.harness"
} > /dev/null 2>&1

node_logs() { find "$D" -maxdepth 5 -name martlet.log -exec tail -v -n 100 {} +; }

start_shared_cluster() {
    start_cluster --config "$ROOT/Tests/ClusterTests/shared-cluster.yaml" &&
        await serviceaccount/default '. != null' &&
        node_settings > "$D.harness/node" &&
        stored_keys > "$D.harness/keys"
}

# request METHOD PATH [JSON]: a request to the core API, at a fifth of the cost of kubectl.
request() {
    local pki=$D/data/pki
    curl -sSf -m 60 --noproxy '*' --cacert "$pki/ca.crt" --cert "$pki/admin.crt" --key "$pki/admin.key" \
        -X "$1" "https://127.0.0.1:6443/api/v1/$2" ${3:+--json "$3"}
}

node_settings() { request GET nodes | jq -S '.items[] | .metadata.labels, .spec'; }

# make_test_namespace NAME: creates a namespace, and a kubeconfig in which it is the default.
make_test_namespace() {
    sed "s/^    cluster: .*/&\n    namespace: $1/" "$D/kubeconfig" > "$D.harness/kubeconfig" &&
        request POST namespaces "{\"metadata\": {\"name\": \"$1\"}}" &&
        until_true request GET "namespaces/$1/serviceaccounts/default" &&
        until_true request GET "namespaces/$1/configmaps/kube-root-ca.crt"
}

# The keys of all objects but those that the cluster makes for itself, at a time of its own choice.
stored_keys() {
    local keys
    keys=$(store get /registry/ --prefix --keys-only) &&
        grep -vE '^$|^/registry/events/|/kube-(system|public|node-lease)(/|$)|/kube-root-ca.crt$' <<< "$keys"
}

# Deletes the namespaces that a test has made, and fails if the cluster then differs from a new one.
clean_shared_cluster() {
    local namespaces name
    mapfile -t namespaces < <(stored_keys | sed -n 's|^/registry/namespaces/||p' | grep -vx default)
    for name in "${namespaces[@]}"; do
        request DELETE "namespaces/$name" > /dev/null
        # Most of the tests' pods ignore SIGTERM, and would take their whole grace period.
        request DELETE "namespaces/$name/pods?gracePeriodSeconds=1" > /dev/null
    done
    echo "The test must leave the shared cluster as it was:"
    until_true has_original_keys || has_original_keys || return
    node_settings | diff "$D.harness/node" -
}

has_original_keys() { stored_keys | diff "$D.harness/keys" -; }
