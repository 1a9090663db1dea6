# shellcheck shell=bash
cd $D; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=peer -addext subjectAltName=IP:192.0.2.1 \
    -keyout peer.key -out peer.crt 2>/dev/null
start_etcd() {
    local members=; for n in $(seq $1); do members=$members,m$n=http://127.0.0.1:3${n}380; done
    for n in $(seq $1); do
        etcd --name m$n --data-dir $D/etcd$n --initial-cluster ${members#,} --cert-file peer.crt \
            --key-file peer.key --client-cert-auth --trusted-ca-file peer.crt \
            --{listen,initial-advertise}-peer-urls=http://127.0.0.1:3${n}380 \
            --{listen,advertise}-client-urls=https://192.0.2.1:3${n}379 >/dev/null 2>&1 &
        etcds[n]=$!
    done
    until_true ask_etcd endpoint health
}
ask_etcd() { etcdctl --{cacert,cert}=peer.crt --key peer.key --endpoints https://192.0.2.1:31379 "$@"; }
files='caFile: peer.crt, certFile: peer.crt, keyFile: peer.key'
