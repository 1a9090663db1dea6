# shellcheck shell=bash
mount -t tmpfs none /run; F="--data-dir $D/first --state-dir /run/first --kubeconfig $KUBECONFIG"
near() { on near $M "$@" --data-dir $D/near --state-dir /run/near; }
{ on first wireguard-go $first_tunnel; on near wireguard-go $near_tunnel; } >/dev/null
$M init $F --network-encryption > $D/init 2>&1 || cat $D/init
read -r _ join < <(tail -n 1 $D/init)
$M up $F --detach --sample >/dev/null; near $join >/dev/null
on near nft 'table ip seen { chain plain { type filter hook prerouting priority -400
    iifname up1 ip saddr 10.244.0.0/16 counter; }; }'
echo "== traffic"
pod=$(k get pods -o jsonpath='{.items[0].status.podIP}')
eventually on near curl -sf -m 2 $pod:8080 | cut -c 1-5
k exec deploy/hello -- cat /sys/class/net/eth0/mtu
on near wg show all transfer | awk '{ print ($3 > 0 && $4 > 0) }' | uniq
on near nft list table ip seen | grep -o 'packets [0-9]*'
near reset >/dev/null
