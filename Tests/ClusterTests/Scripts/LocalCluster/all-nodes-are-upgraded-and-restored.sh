# shellcheck shell=bash
up() { $M up $F --nodes 3 --control-planes 2 "$@" > $D/up 2>&1 || { cat $D/up; exit; }; }
pods() { k get pods -o jsonpath='{range .items[*]}{.metadata.uid} {..restartCount}{"\n"}{end}'; }
maps() { k get configmaps -o name | grep -v kube-root; }
restore() { $M restore "$1" $F > $D/restore 2>&1; }
# The worker's kubelet is reached through the other control plane, so all three trust each other.
kubelet=/api/v1/nodes/node-3/proxy/healthz
look() { maps; eventually members_at node-2; eventually kubectl -s https://172.30.0.12:6443 get --raw $kubelet; }
up --sample; cd $D || exit
echo "== backup"; k create configmap before >/dev/null
$M backup backup.tar --data-dir $D/data | grep -o 'saved revision'; k create configmap after >/dev/null

echo "== upgraded"; before=$(pods); mkdir new; cp $M ${M%martlet}containerd-shim-martlet-v1 new
$M upgrade plan new/martlet --data-dir $D/data | grep -o 'node-1, .*3'
$M upgrade apply new/martlet --data-dir $D/data --timeout 3m > $D/upgrade 2>&1 || cat $D/upgrade
for pid in $(pgrep -f -- "--data-dir $D/data.* --ready"); do readlink /proc/$pid/exe; done |
    xargs dirname | xargs -n 1 basename | sort -u
diff <(echo "$before") <(pods) && echo same pods

echo "== damaged"; head -c 9000 backup.tar > short.tar; restore short.tar; grep -om 1 'is damaged' $D/restore; maps
echo "== restored"; restore backup.tar || cat $D/restore; look
echo "== after a reset"; $M reset $F >/dev/null; up; restore backup.tar || cat $D/restore
grep -o 'of another cluster' $D/restore; look
