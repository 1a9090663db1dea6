# shellcheck shell=bash
echo "== up"; timeout 100 $M up $F --detach >/dev/null; echo "status $?"
pids=$(pgrep -f "up --data-dir $D/")
switches() { for pid in $pids; do grep -sH ^voluntary_ctxt_switches /proc/$pid/task/*/status; done; }
echo "== wake-ups"
quiet=0
for second in $(seq 120); do
    switches >$D/before; sleep 1; switches >$D/after
    # By thread, for one that ends takes its count with it.
    count=$(awk 'NR == FNR { old[$1] = $2; next } { sum += $2 - old[$1] } END { print sum }' \
        $D/before $D/after)
    echo -n "$count "
    [ "$count" -le 7 ] && [ $((++quiet)) = 3 ] && break
done
echo; echo "== quiet seconds"; echo $quiet
