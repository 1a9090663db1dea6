# shellcheck shell=bash
timeout 100 $M up $F --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
traces() { { nft list ruleset; m get -A leases,services -o yaml; } 2>&1 | grep -cE 'note-use|-in-use|wake-on-request'; }
echo "== unused"; traces
deploy ''
until_true eval "m get -n kube-node-lease leases -o yaml | grep services-in-use"
echo "== node port"; replicas; get 192.0.2.1:30081
echo "== ingress"; until_true holds $D/state; until_true get 192.0.2.1; sleeps
m why deploy/web > $D/why; $M status $F > $D/status; get 192.0.2.1
echo "== status"; awk '$1 == "sleeping" { print $2 }' $D/status
echo "== why"; grep -o 'it sleeps' $D/why
m annotate --overwrite deploy/web martlet.io/sleep-after=15 >/dev/null
until_true eval "m why deploy/web | grep 'not a duration'" && echo told
echo "== opted out"; m annotate deploy/web martlet.io/sleep-after- >/dev/null
until_true eval '[ $(traces) = 0 ]'; traces; eventually get 192.0.2.1:30081
