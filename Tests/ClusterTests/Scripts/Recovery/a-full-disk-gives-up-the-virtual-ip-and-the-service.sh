# shellcheck shell=bash
store=$D/data/nodes/node-1/store; mkdir -p $store; echo made > $D/data/.martlet
mount -t tmpfs -o size=256m none $store
$M up $F --nodes 3 --control-planes 3 > $D/up 2>&1 || { cat $D/up; exit; }
other() { kubectl -s https://$(address_of node-2):6443 --request-timeout 4s "$@"; }
servers() { [ "$(other get endpointslice kubernetes -o jsonpath='{..addresses[*]}')" = "$*" ]; }
gave_up() { ! holds_vip node-1 && servers 172.30.0.12 172.30.0.13; }
until_true servers 172.30.0.11 172.30.0.12 172.30.0.13
echo "== full"; cat /dev/zero > $store/filler 2>/dev/null; until_true gave_up && echo gave up
# The store goes on in the space that it has reserved, until that is used up too.
head -c 700000 /dev/zero | tr '\0' x > $D/large
stalls() {
    cat /dev/zero >> $store/filler; other create configmap c$RANDOM --from-file=$D/large
    grep -q 'no space left' $D/state/nodes/node-1/martlet.log
}
until_true stalls; gave_up && echo still
until_true kubectl -s https://172.30.0.2:6443 create configmap by-vip && echo written
echo "== room"; rm $store/filler; until_true servers 172.30.0.11 172.30.0.12 172.30.0.13 && echo back
