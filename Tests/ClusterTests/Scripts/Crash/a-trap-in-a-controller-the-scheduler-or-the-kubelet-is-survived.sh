# shellcheck shell=bash
api=$(pid api) node=$(pid node) image=--image=martlet.local/hello:1
skipped() { k get events --field-selector type=Warning,reason=SkippedAfterCrashes | grep " $1 "; }
# Each crash is reported with its object and the function that trapped.
blamed() { grep -l "^object: $1 default/$2 (UID .*) in $3$" $D/data/crashes/* | xargs grep -l $4; }
twice() { [ $(blamed "$@" | wc -l) = 2 ]; }
reported() { if until_true twice "$@"; then echo reported twice; else cat $D/data/crashes/*.txt; fi; }
runs() { k run $1 $image >/dev/null; k wait pod/$1 --for=condition=Ready --timeout=120s; }
sleeps() { pgrep -fx '[/a-z ]*sleep 1234'; }

echo "== controller"
k create deployment trap $image --dry-run=client -o yaml |
    k annotate --local -f - martlet.io/fail-point=deployment-controller -o yaml | k create -f -
until_true skipped deployment/trap; reported Deployment trap deployment-controller ControllerRunner
k create deployment good $image >/dev/null; k wait deploy/good --for=condition=Available --timeout=120s
k delete deployment trap

echo "== scheduler"
k run unplaced $image --annotations martlet.io/fail-point=scheduler
until_true skipped pod/unplaced; reported Pod unplaced scheduler SchedulerMachine
k run running $image --command -- sh -c 'exec sleep 1234' >/dev/null
k wait pod/running --for=condition=Ready --timeout=120s
k delete pod unplaced; [ $node = $(pid node) ] && echo same node process

echo "== kubelet"
until_true sleeps; container=$(sleeps)
k annotate pod running martlet.io/fail-point=kubelet
until_true skipped pod/running; reported Pod running kubelet PodRunner
runs other; [ "$container" = "$(sleeps)" ] && echo same container
k delete pod running --grace-period=1; sleeps

echo "== loop"
k run looping $image --annotations martlet.io/endless-loop=scheduler
# The signal comes at any instruction, and not from every one can the stack be unwound.
until_true skipped pod/looping; reported Pod looping scheduler backtrace
grep -l '^cause: .*CPU time limit exceeded' $D/data/crashes/*.txt | wc -l
runs last

echo "== afterwards"
[ $api = $(pid api) ] && echo same API server
diff <(echo "$before") <(pods) && answers >/dev/null && echo same pods
reports; grep -c 'process crashed' $D/state/martlet.log
