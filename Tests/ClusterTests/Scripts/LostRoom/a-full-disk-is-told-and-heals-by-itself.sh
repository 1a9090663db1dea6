# shellcheck shell=bash
mkdir -p $D/data/store; mount -t tmpfs -o size=128m tmpfs $D/data/store
timeout 100 $M up $F --detach --sample >/dev/null || cat $D/state/martlet.log
pods() { kubectl get pods -o custom-columns=N:.metadata.name,P:.status.phase,R:..restartCount; }
before=$(pods); process=$(cat $D/state/martlet.pid)
head -c 700000 /dev/zero | tr '\0' x >$D/large
# The store makes room for itself where it can: this goes on until it cannot.
n=0; fill() {
    cat /dev/zero >>$D/data/store/filler; n=$((n + 1))
    timeout 10 kubectl create configmap c$n --from-file=$D/large
}
ready() { seen=$(timeout 60 kubectl get --raw /readyz 2>&1); [ "$seen" = ok ]; }
full() { fill; ! ready; }; until_true full
echo "== health"; grep -oE '\[-\]etcd[a-z-]* failed' <<<"$seen"
kubectl get --raw /livez; echo; k get configmap kube-root-ca.crt -o name
told() { fill; timeout 60 $M up $F --detach >$D/told 2>&1; grep 'is full' $D/told; }; until_true told
echo "== up"; sed "s/$process/N/" $D/told
echo "== room"; rm $D/data/store/filler; until_true ready && echo ready
until_true kubectl create configmap after
timeout 60 $M up $F --detach 2>&1 | sed "s/$process/N/"
same() { [ "$(pods)" = "$before" ]; }; until_true same && echo same pods
echo "== start"; fill >/dev/null 2>&1; kill -9 $process
until_true flock -n $D/state/martlet.pid true
timeout 100 $M up $F --detach >$D/start 2>&1 & start=$!
until_true grep Starting $D/start; rm $D/data/store/filler; wait $start; echo "status $?"
k get configmap after -o name; until_true same && echo same pods
