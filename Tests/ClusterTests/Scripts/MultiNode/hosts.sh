# shellcheck shell=bash
hostname first; declare -A host=([first]=$$)
on() { local name=$1; shift; nsenter -t ${host[$name]} -n -u "$@" 2>&1; }
at() { local name=$1; shift; on $name $M "$@" --data-dir $D/$name --state-dir $D/$name-state; }
prints() { local text=$1; shift; "$@" | grep -qE -- "$text"; }
for name in near far; do
    unshare -n -u sh -c "hostname $name; exec sleep infinity" >/dev/null 2>&1 & host[$name]=$!
    until_true prints $name on $name hostname; on $name ip link set lo up
done
ip link set up1 netns ${host[near]}
ip link add down0 netns ${host[near]} type veth peer name up0 netns ${host[far]}
on near sh -c 'ip addr add 192.0.2.2/24 dev up1; ip link set up1 up; ip addr add 198.51.100.1/24 dev down0
    ip link set down0 up; ip route add default via 192.0.2.3; echo 1 > /proc/sys/net/ipv4/ip_forward'
address() {
    on far sh -c "ip addr flush up0; ip addr add $1/24 dev up0; ip route add default via 198.51.100.1"
}
on far ip link set up0 up; address 198.51.100.2
