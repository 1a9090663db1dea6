# shellcheck shell=bash
up() { timeout 60 $M up $F --detach "$@" 2>&1; echo "status $?"; }
mkdir $D/bin; touch $D/bin/martlet; mount --bind $M $D/bin/martlet
echo "== shim"; $D/bin/martlet up $F --detach 2>&1; echo "status $?"
busybox httpd -f -p 6443 -h $D & server=$!; listens() { curl -s 127.0.0.1:6443; }; until_true listens
echo "== port"; up | sed "s/process $server/process N/"
echo "== alone"
timeout 120 $M store --data-dir $D/alone --listen-client-urls http://127.0.0.1:6443 2>&1 \
    | sed "s/process $server/process N/"
kill $server; wait $server 2>/dev/null
echo "== address"; up --node-ip 192.0.2.77
mkdir $D/small; mount -t tmpfs -o size=20m tmpfs $D/small
echo "== disk"; timeout 60 $M up --data-dir $D/small --state-dir $D/state 2>&1
echo "== kubeconfig"; echo diary > $D/diary; up --kubeconfig $D/diary; cat $D/diary
echo "== directory"; mkdir $D/home; echo thesis > $D/home/thesis; up --data-dir $D/home
echo "== left"; ls $D
