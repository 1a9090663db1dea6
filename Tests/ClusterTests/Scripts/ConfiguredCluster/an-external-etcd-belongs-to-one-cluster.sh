# shellcheck shell=bash
start_etcd 1
configure <<END
store: {etcd: {servers: ["https://192.0.2.1:9", "https://192.0.2.1:31379"], $files}}
networking: {backend: none}
END
martlet up $F --detach --config config.yaml >/dev/null; k create configmap kept >/dev/null
echo "== stored"; ask_etcd get --keys-only /registry/configmaps/default/kept; ls data | grep -x store
echo "== no network"; k get nodes -o jsonpath='{..conditions[?(@.type=="Ready")].status}'; echo
echo "== backup"; martlet backup $D/backup.tar --data-dir $D/data | grep -o '^saved'
echo "== status"; martlet status --data-dir $D/data | grep -o 'etcd at [^ ]* is not healthy'
echo "== replaced"; id=$(ask_etcd get --print-value-only /martlet/cluster-id); ask_etcd del /martlet/cluster-id >/dev/null
until_true grep -q "does not hold this cluster's objects" state/martlet.log && echo noticed
ask_etcd put /martlet/cluster-id $id >/dev/null
echo "== without"; configure $D/plain.yaml < /dev/null
restart --config plain.yaml | grep -o 'has its objects in an external etcd'
echo "== reset"; martlet reset $F | tail -n 1
echo "== another"; martlet up $F --detach --config config.yaml | grep -o 'holds another cluster' | uniq
echo "== restored"; martlet reset $F >/dev/null; martlet restore $D/backup.tar $F | grep external
k get configmap kept -o name
