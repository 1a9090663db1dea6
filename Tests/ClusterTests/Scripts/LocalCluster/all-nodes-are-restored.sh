# shellcheck shell=bash
up() { $M up $F --nodes 3 --control-planes 2 > $D/up 2>&1 || { cat $D/up; exit; }; }
maps() { k get configmaps -o name | grep -v kube-root; }
restore() { $M restore "$1" $F > $D/restore 2>&1; }
up; cd $D || exit
echo "== backup"; k create configmap before >/dev/null
$M backup backup.tar --data-dir $D/data | grep -o 'saved revision'; k create configmap after >/dev/null
echo "== damaged"; head -c 9000 backup.tar > short.tar; restore short.tar; grep -om 1 'is damaged' $D/restore; maps
[ $resets = false ] || { $M reset $F >/dev/null; up; }
echo "== restored"; restore backup.tar || cat $D/restore; maps
echo "== warnings"; grep -c 'of another cluster' $D/restore
echo "== members"; eventually members_at node-2
# The worker's kubelet is reached through the other control plane, so all three trust each other.
echo "== worker"; eventually kubectl -s https://172.30.0.12:6443 get --raw /api/v1/nodes/node-3/proxy/healthz
