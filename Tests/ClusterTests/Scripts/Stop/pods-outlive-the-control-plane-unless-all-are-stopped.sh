# shellcheck shell=bash
shim=${M%martlet}containerd-shim-martlet-v1; mkdir $D/bin
{ cat $M $shim; printf '%-128s' "martlet-shim 0a $(stat -c %s $shim)"; } > $D/bin/martlet
M=$D/bin/martlet; chmod +x $M; ln -s martlet $D/bin/mctl
answers() { curl -sf -m 2 192.0.2.1:30080; }
timeout 100 $M up $F --detach --sample
k run polite --image=martlet.local/hello:1 --restart=Never --command -- \
    sh -c 'trap "sleep 3; exit 7" TERM; echo trapped; while :; do sleep 0.1; done'
trapped() { k logs polite | grep trapped; }; until_true trapped
# This stands for a helper program that a crashed process has left in the node's cgroup.
group=$(grep -om 1 'martlet.*-system' /proc/$(cat $D/state/martlet.pid)/cgroup)
helper=$(setsid tail -f /dev/null >/dev/null 2>&1 & echo $!)
for procs in /sys/fs/cgroup/{,*/}$group/cgroup.procs; do [ ! -e $procs ] || echo $helper > $procs; done
echo "== mctl"; $D/bin/mctl get pod polite -o name
echo "== stop"; $M stop $F >/dev/null; until_true answers && echo pods
curl -sk -m 2 https://127.0.0.1:6443 || echo gone
echo "== all"; timeout 90 $M stop $F --all > $D/stopped & stopping=$!
locked() { grep process $D/stopped && ! flock -n $D/state/martlet.pid true; }
until_true locked || echo unlocked
wait $stopping; tail -n 1 $D/stopped
pgrep -r S,R -l martlet-shim; grep " $D/" /proc/mounts; nft list tables | grep martlet
echo "== up"; timeout 100 $M up $F --detach >/dev/null; until_true answers && echo back
code() { k get pod polite -o jsonpath='{..state.terminated.exitCode}' | grep .; }; eventually code
