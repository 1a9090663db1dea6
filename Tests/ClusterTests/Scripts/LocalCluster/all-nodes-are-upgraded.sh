# shellcheck shell=bash
pods() { k get pods -o jsonpath='{range .items[*]}{.metadata.uid} {..restartCount}{"\n"}{end}'; }
$M up $F --nodes 2 --sample > $D/up 2>&1 || { cat $D/up; exit; }
cd $D || exit; before=$(pods); mkdir new; cp $M ${M%martlet}containerd-shim-martlet-v1 new
echo "== plan"; $M upgrade plan new/martlet --data-dir $D/data | grep -o 'node-1, node-2'
echo "== programs"
$M upgrade apply new/martlet --data-dir $D/data --timeout 3m > $D/upgrade 2>&1 || cat $D/upgrade
for pid in $(pgrep -f -- "--data-dir $D/data.* --ready"); do readlink /proc/$pid/exe; done |
    xargs dirname | xargs -n 1 basename | sort -u
echo "== pods"; diff <(echo "$before") <(pods) && echo same
echo "== published"; eventually kubectl -s https://localhost:6443 get --raw /livez
