# shellcheck shell=bash
for name in first far; do
    for rule in '-A INPUT -i lo -j ACCEPT' '-A INPUT -p tcp --sport 6443 -j ACCEPT' '-P INPUT DROP' '-P FORWARD DROP'; do
        on $name iptables-nft $rule
    done
done
F="--data-dir $D/first --state-dir $D/first-state --kubeconfig $KUBECONFIG"
$M init $F > $D/init 2>&1 || cat $D/init
read -r _ join < <(tail -n 1 $D/init)
echo "== named"
opening=$(grep -oE 'iptables-nft -I INPUT [^`]* 6443 -j ACCEPT' $D/init | uniq); echo "$opening"
iptables-nft -A INPUT -p tcp --dport 6443 -j REJECT --reject-with tcp-reset
at far $join | grep -o 'ufw allow 6443/tcp' | uniq
echo "== joined"
$opening; $M up $F --detach --sample >/dev/null; at far $join >/dev/null
pod=$(k get pods -o jsonpath='{.items[0].status.podIP}')
answer on far curl -sf -m 1 $pod:8080
eventually k get --raw /api/v1/nodes/far/proxy/healthz
echo "== stranger"; on near curl -s -m 1 -o /dev/null -w '%{time_connect}\n' 198.51.100.2:10250
echo "== switched off"
at far stop >/dev/null; at far up --detach --manage-firewall false >/dev/null
on far iptables-nft -S | grep -c cluster; on far nft list tables | grep -c firewall
at far reset >/dev/null
