# shellcheck shell=bash
# Functions for clusters that are started from a configuration file, and for the servers that such files name.

# configure FILE: writes a configuration file with the settings of its input.
configure() { { printf '%s\n' 'apiVersion: martlet.io/v1' 'kind: ClusterConfiguration'; cat; } > $1; }

# restart [FLAG...]: stops the cluster, and starts it with no other flags than these and its directory.
restart() { quietly martlet stop --data-dir $D/data && quietly martlet up --detach --data-dir $D/data "$@"; }

# marks: prints what the tests' settings change in each Node.
marks() {
    kubectl get nodes -o json | jq -c '.items[] | {zone: .metadata.labels.zone, pods: .status.capacity.pods,
        taints: [.spec.taints[]? | select(.effect == "PreferNoSchedule").key]}'
}

# base64url: encodes its input as the parts of a token are encoded.
base64url() { basenc --base64url -w 0 | tr -d =; }

# start_peers ISSUER [KEYS_URL]: runs peers.py, and sets `token` to its word for ada. One certificate, peer.crt, is its
# own CA, and serves all servers and etcd's clients.
start_peers() {
    local names=$(printf 'DNS:%s.test,' registry login keys hook)IP:198.51.100.1,IP:192.0.2.1,IP:127.0.0.1
    quietly openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=peer -addext subjectAltName=$names \
        -keyout peer.key -out peer.crt || return
    local modulus=$(openssl rsa -in peer.key -noout -modulus | cut -d = -f 2 | basenc -d --base16 | base64url)
    token=$(printf '{"alg": "RS256", "kid": "1"}' | base64url)
    token+=.$(printf '{"iss": "%s", "aud": "martlet", "sub": "ada", "exp": %d}' $1 $((EPOCHSECONDS + 3600)) | base64url)
    token+=.$(printf %s $token | openssl dgst -sha256 -sign peer.key | base64url)
    python3 $HERE/peers.py $1 ${2:-$1/keys} $modulus $token > peers.log 2>&1 &
    until_true curl -f --cacert peer.crt https://127.0.0.1:8443/keys
}

# user_at ADDRESS: prints whom the API server at that address takes the holder of `token` for.
user_at() {
    curl -sSk --oauth2-bearer $token --json '{}' https://$1:6443/apis/authentication.k8s.io/v1/selfsubjectreviews |
        jq -r .status.userInfo.username
}

# start_etcd COUNT: runs an etcd whose member N serves at port 3N379, and is the process `${etcds[N]}`.
start_etcd() {
    local n members=$(seq $1 | sed 's|.*|m&=http://127.0.0.1:3&380|' | paste -sd ,)
    for n in $(seq $1); do
        etcd --name m$n --data-dir etcd$n --initial-cluster $members --cert-file peer.crt --key-file peer.key \
            --client-cert-auth --trusted-ca-file peer.crt \
            --{listen,initial-advertise}-peer-urls=http://127.0.0.1:3${n}380 \
            --{listen,advertise}-client-urls=https://192.0.2.1:3${n}379 > etcd$n.log 2>&1 &
        etcds[n]=$!
    done
    until_true ask_etcd endpoint health
}

# ask_etcd ARGUMENT...: runs etcdctl on the first member.
ask_etcd() {
    etcdctl --{dial,command}-timeout=60s --{cacert,cert}=peer.crt --key peer.key \
        --endpoints https://192.0.2.1:31379 "$@"
}

# start_containerd: runs a containerd that has $IMAGE, and reads the cluster's CNI configuration.
start_containerd() {
    mkdir -p $D/data/cni && busybox_image $IMAGE > image.tar &&
        busybox_image pause:1 '{Cmd: ["sleep", "1000"]}' > pause.tar || return
    cat > containerd.toml << END
version = 2
root = "$D/containerd"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "pause:1"
  restrict_oom_score_adj = true
  cni = {bin_dir = "/usr/lib/cni", conf_dir = "$D/data/cni"}
END
    containerd --config containerd.toml > containerd.log 2>&1 &
    until_true ctr -n k8s.io images import pause.tar && quietly ctr -n k8s.io images import image.tar
}

# browse PATH [CURL_ARGUMENT...]: requests a page of the dashboard with a browser's cookies and the session's `key`.
browse() { curl -sSk -b cookies -c cookies -H "X-Dashboard-Key: $key" "https://192.0.2.1:6443/dashboard/$1" "${@:2}"; }

# meta NAME: prints the content of that element in the page of its input.
meta() { grep -oP "<meta name=\"$1\" content=\"\K[^\"]+"; }

# start_registry: runs a registry with the image app:1, at port 5000 and with TLS at 5443.
start_registry() {
    local common="version: 0.1, storage: {filesystem: {rootdirectory: $PWD/registry}}" name
    echo "{$common, http: {addr: ':5000'}}" > plain.yaml
    echo "{$common, http: {addr: ':5443', tls: {certificate: peer.crt, key: peer.key}}}" > secure.yaml
    for name in plain secure; do docker-registry serve $name.yaml > $name.log 2>&1 & done
    busybox_image app:1 > app.tar &&
        until_true skopeo copy --dest-tls-verify=false docker-archive:app.tar docker://127.0.0.1:5000/app:1
}

# start_proxy NAME...: runs tinyproxy at port 3128, and behind TLS at 3129. Only it resolves these names.
start_proxy() {
    ip address add 198.51.100.1/32 dev lo || return
    echo "198.51.100.1 $*" > hosts
    printf '%s\n' 'Port 3128' 'Listen 127.0.0.1' 'BasicAuth ada sesame' 'LogLevel Connect' \
        "LogFile \"$PWD/proxy.log\"" > proxy.conf
    unshare -m sh -c 'mount --bind hosts /etc/hosts && exec tinyproxy -d -c proxy.conf' > /dev/null 2>&1 &
    cat peer.crt peer.key > peer.pem
    printf '%s\n' 'listen tls' 'bind 127.0.0.1:3129 ssl crt peer.pem' 'server proxy 127.0.0.1:3128' > haproxy.conf
    haproxy -n 100 -f haproxy.conf > /dev/null 2>&1 &
}

# add_webhook HOST RESOURCE: lets the admission webhook of peers.py, by that name, decide on new objects of a resource.
add_webhook() {
    apply << END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: $2}
webhooks:
- name: hook.example.com
  clientConfig: {url: "https://$1:8443/admit", caBundle: $(base64 -w 0 peer.crt)}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [$2]}]
  admissionReviewVersions: [v1]
  sideEffects: None
END
}
