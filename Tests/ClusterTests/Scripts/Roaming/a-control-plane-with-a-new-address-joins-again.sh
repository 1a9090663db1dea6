# shellcheck shell=bash
$M up $F --nodes 3 --control-planes 3 > $D/up 2>&1 || { cat $D/up; exit; }
on() { local name=$1; shift; $M node exec $name --data-dir $D/data -- "$@" 2>&1; }
echo "== named"; line=$($M backup $D/backup.tar --data-dir $D/data 2>&1 | tail -n 1)
$M ${line#*martlet } | cut -d ' ' -f 1
third="--data-dir $D/data/nodes/node-3"
members() { wc -l < $D/data/nodes/$1/store-members; }; until_true is 2 members node-3
on node-3 sh -c 'ip address flush eth0; ip address add 172.30.0.77/24 dev eth0; ip route add default via 172.30.0.1'
step() { grep -om 1 'the line that .martlet certs upload. prints'; }
echo "== logged"; eventually logged 'has lost' | step
echo "== refused"; on node-3 $M stop $third >/dev/null
on node-3 $M up --detach $third | step; on node-3 $M up --detach $third --node-ip 172.30.0.77 | step
echo "== joined"; read -r _ join < <(on node-1 $M certs upload --data-dir $D/data/nodes/node-1)
on node-3 $M $join $third > $D/joined || cat $D/joined
field node/node-3 '..addresses[0].address'
peers() { cut -d ' ' -f 2 $D/data/nodes/node-1/store-members | sort | xargs; }
until_true is 'https://172.30.0.12:2379 https://172.30.0.77:2379' peers; peers
