# shellcheck shell=bash
mkdir -p $D/data/volumes; mount -t tmpfs -o size=32m none $D/data/volumes
timeout 100 $M up $F --detach --sample --volume-snapshots true >/dev/null
k delete deploy/hello service/hello --now >/dev/null
snapshot() {
    echo "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: $1},
        spec: {source: {persistentVolumeClaimName: $2}}}" | make
}
echo "== snapshot"
claim a 1Mi; pod a a; runs a; k exec a -- sh -c 'echo before > /v/f'
snapshot s a; until_true is true vs/s .status.readyToUse; k exec a -- sh -c 'echo after > /v/f'
k get vs s --no-headers | awk '{ print $2, $3, $4, $5 }'
echo "== copies"
claim restored 1Mi 'dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}'
claim cloned 2Mi 'dataSource: {kind: PersistentVolumeClaim, name: a}'
for name in restored cloned; do pod $name $name; done
for name in restored cloned; do runs $name; k exec $name -- cat /v/f; done
echo "== expanded"
k patch pvc a -p '{"spec": {"resources": {"requests": {"storage": "5Mi"}}}}' >/dev/null
until_true is 5Mi pvc/a .status.capacity.storage; k get pvc a -o jsonpath='{.status.conditions}'
kept=$(k get pvc a -o jsonpath='{.spec.volumeName}'); k get pv $kept -o jsonpath='{.spec.capacity.storage}'
echo; echo "== full"
k exec a -- sh -c 'cat /dev/zero > /v/big' | grep -o 'No space left on device'
claim late 1Mi; pod late late; snapshot big a
eventually complains late 'code = ResourceExhausted desc = no space left'
fails() { k get vs big -o jsonpath='{.status.error.message}' | grep -o "$1"; }
eventually fails 'code = ResourceExhausted desc = no space left'
rm $D/data/volumes/$kept/data/big; runs late; until_true is true vs/big .status.readyToUse && echo room again
echo "== ephemeral"
make <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: e}
spec:
  terminationGracePeriodSeconds: 0
  containers: [{name: c, image: "martlet.local/hello:1", volumeMounts: [{name: v, mountPath: /v}]}]
  volumes:
  - name: v
    ephemeral:
      volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}
YAML
runs e; ls $D/data/volumes | wc -l
echo "== reclaimed"
k patch pv $kept -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}' >/dev/null
k delete pv $(k get pvc late -o jsonpath='{.spec.volumeName}') --wait=false >/dev/null
k delete pods,vs --all >/dev/null; k delete pvc a restored cloned late >/dev/null
until_true is Released pv '.items[*].status.phase'; until_true has_none pvc,vsc || k get pvc,vsc
cd $D/data/volumes; find . -mindepth 2 | sed "s/$kept/kept/" | sort; cd /
