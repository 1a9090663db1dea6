# shellcheck shell=bash
$M up $F --nodes 2 --network-backend vxlan > $D/up 2>&1 || { cat $D/up; exit; }
say sound check
echo "== worker"; at node-2 check; echo "status $?"
nft 'add table bridge fault { chain between { type filter hook forward priority 0; udp dport 8472 drop; }; }'
say "blocked port" check
nft 'flush chain bridge fault between; add rule bridge fault between udp dport 8472 meta length > 1420 drop'
say "narrow tunnel" check
nft delete table bridge fault
port=$(ip -o link | grep -o 'mn2[^@:]*' | head -n 1)
ip link set $port mtu 1400
say "small MTU" check
ip link set $port mtu 1500
echo "== leftovers"; until_true has_no_leftovers; echo "status $?"; ls $D/data/nodes/node-2/manifests
node stop node-2 >/dev/null
say "node off" status
echo "== bundle"; $M support-bundle $D/bundle.tar $F >/dev/null; tar -tf $D/bundle.tar
