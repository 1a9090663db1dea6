#!/bin/bash
# A part of `make bench NAME=network`: the service proxy with 10 and with 10,000 SERVICES, beside both modes of the program
# KUBE_PROXY, if that is set.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"

# This namespace has the API server, and stands for all pods; each proxy gets a node of its own beside it.
ip route add local 10.240.0.0/12 dev lo
make_credentials
$M apiserver --data-dir $D/store --advertise-address $address --service-cluster-ip-range 10.96.0.0/12 \
    --tls-cert-file $D/certificate --tls-private-key-file $D/key --service-account-signing-key-file $D/key \
    --client-ca-file $D/certificate > $D/apiserver.log 2>&1 &
python3 $here/services.py serve &
until_true mctl get service kubernetes

# measure CONTENDER COMMAND
measure() {
    make_host node && add_cable self node$((++links)) node eth0 && add_address node eth0 192.0.2.2/24 192.0.2.1
    ip route replace 192.0.2.2 dev node$links
    on node python3 $here/services.py measure $count $D/proxy.log "$@"; local status=$?
    ip link delete node$links; kill ${host[node]}
    return $status
}

links=0 loaded=0 common="--kubeconfig $KUBECONFIG --hostname-override node --cluster-cidr 10.240.0.0/12"
for count in 10 ${SERVICES:-$(size 10000 500)}; do
    must python3 $here/services.py load $loaded $count
    loaded=$count
    measure $CONTENDER $M proxy $common --node-cidr 10.240.0.0/24 || fail "the proxy has failed"
    for mode in ${KUBE_PROXY:+iptables nftables}; do
        # With many Services kube-proxy may take longer than the limit, which is a result like any other.
        measure kube-proxy-$mode $KUBE_PROXY $common --proxy-mode $mode --conntrack-max-per-core 0 \
            --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 --oom-score-adj 0 || true
    done
done
