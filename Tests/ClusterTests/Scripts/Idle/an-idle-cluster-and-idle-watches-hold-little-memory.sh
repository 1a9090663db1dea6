# shellcheck shell=bash
timeout 100 $M up $F --detach >/dev/null
pids=$(pgrep -f "up --data-dir $D/")
# Without transparent huge pages, of which a machine may give one to each thread, and each core's threads.
memory() {
    awk -v cores=$(nproc) '/^Pss_(Anon|Shmem)/ { all += $2 } /^AnonHugePages/ { all -= $2 }
        END { print all - 3 * 256 * cores }' $(printf '/proc/%s/smaps_rollup ' $pids)
}
echo "== idle"; memory
pki=$D/data/pki url="https://127.0.0.1:6443/api/v1/namespaces/default/services?watch=1&n=[1-100]"
for client in 1 2 3 4 5; do
    curl --no-buffer --parallel --parallel-max 100 --cacert $pki/ca.crt --cert $pki/admin.crt \
        --key $pki/admin.key "$url" > $D/watch$client 2>/dev/null &
done
until_true eval '[ $(cat $D/watch? | wc -l) = 500 ]'
echo "== watches"; cat $D/watch? | wc -l
echo "== watched"; memory
