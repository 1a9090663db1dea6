# shellcheck shell=bash
hostname first; timeout 100 $M up $F --detach --sample >/dev/null
k delete deploy/hello service/hello --now >/dev/null
k create -f - >/dev/null <<'YAML'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 999}
      containers:
      - name: c
        image: martlet.local/hello:1
        command: [sh, -c, "trap exit TERM; sleep 1000 & wait"]
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
YAML
insert() { until_true kubectl exec db-0 -- sh -c "umask 077; echo $1 >> /data/rows"; }
rows() { eventually kubectl exec db-0 -- cat /data/rows | xargs; }
# What a command says beside its steps and its log.
said() { "$@" 2>&1 | grep -E '^(The|This|Warning|Error|Nothing|/)' | sed -E "s,$D,,g; s/-[0-9]{10}/-TIME/"; }
insert one; insert two; head -c 32 /dev/urandom | base64 > $D/key
echo "== leftovers"; touch $D/.martlet-partial-{dead,dead.db,busy} $D/data/store.martlet-partial-dead.db
flock $D/.martlet-partial-busy $M backup $D/plain.tar --data-dir $D/data >/dev/null
find $D -maxdepth 2 -name '*.martlet-partial-*' -printf '%P\n'
echo "== warned"
(cd $D/data/volumes/*/data; name=$(printf 'x%.0s' {1..200}); for _ in {1..21}; do mkdir $name; cd $name; done)
said $M backup $D/whole.age --data-dir $D/data --volumes --key-file $D/key | sed -E 's/pvc-[-0-9a-f]+/V/'
said $M backup $D/key --data-dir $D/data --key-file $D/key; $M backup $D/plain.tar --data-dir $D/data | wc -l
said $M restore $D/plain.tar $F --cluster-domain other.test
echo "== in place"
insert three; k delete statefulset db >/dev/null; $M stop $F >/dev/null
said $M restore $D/plain.tar --data-dir $D/data; rows; ls $D/data/store.replaced-* | xargs
echo "== refused"
said $M restore $D/whole.age $F; head -c -100 $D/whole.age > $D/cut.age
said $M restore $D/cut.age $F --key-file $D/key; rows
echo "== with volumes"
said $M restore $D/whole.age $F --key-file $D/key --volumes | tail -n 1
rows; cat $D/data/volumes/.replaced-*/*/data/rows | xargs
echo "== reset"
cp -a $D/data/images $D; said $M reset --force $F | tail -n 1
ls $D/data; cat $D/data/volumes/*/data/rows | xargs
said $M reset --delete-volumes $F | tail -n 1; ls $D/data 2>/dev/null
echo "== elsewhere"
hostname second; ip address flush up0; ip address add 192.0.2.9/24 dev up0
mkdir -p $D/data/store; mount -t tmpfs -o size=256m none $D/data/store
said $M restore $D/whole.age $F --key-file $D/key --node-name third; cp -a $D/images $D/data
said $M restore $D/whole.age $F --key-file $D/key --volumes; rows; k get nodes -o name
echo "== own disk"; said $M restore $D/plain.tar $F | tail -n 1; rows
