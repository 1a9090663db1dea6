# shellcheck shell=bash
echo "== killed"
is_back() { local new=$(pid $1); [ -n "$new" ] && [ $new != $2 ]; }
for role in api ctrl node; do
    others() { pgrep -f "up --data-dir $D/" | grep -vx "$(pid $role)"; }
    old=$(pid $role) were=$(others); kill -9 $old
    until_true is_back $role $old && [ "$were" = "$(others)" ] && echo $role
    until_true kubectl get --raw /livez
done
grep -l '^cause: signal 9 ' $D/data/crashes/*.txt | wc -l
echo "== health"
k get --raw /readyz/component/node-process | grep -o 'its process was ended by signal 9'

echo "== events"
events() { k get events --field-selector involvedObject.kind=Node,reason=ProcessCrashed; }
announced() { [ $(events | grep -c 'was restarted after signal 9 (Killed)') = 3 ]; }
until_true announced && echo three

echo "== skipped"
k annotate service hello martlet.io/fail-point=proxy
skips() { [ $(grep -c 'skipping an object.*Service default/hello' $D/state/martlet.log) = $1 ]; }
until_true skips 1; reports
kill -9 $(cat $D/state/martlet.pid); until_true flock -n $D/state/martlet.pid true
timeout 100 $M up $F --detach >/dev/null; until_true skips 2; reports
k annotate service hello martlet.io/fail-point-
until_true answers && diff <(echo "$before") <(pods) && echo same pods
