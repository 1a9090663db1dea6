# shellcheck shell=bash
mkdir -p $D/data/images $D/data/manifests $D/image/bin; cd $D/image || exit; cp /bin/busybox bin
tar -cf layer.tar bin
jq -n --arg layer "sha256:$(sha256sum layer.tar | cut -c 1-64)" --arg machine "$(dpkg --print-architecture)" '{
    os: "linux", architecture: $machine, rootfs: {type: "layers", diff_ids: [$layer]},
    config: {Cmd: ["/bin/busybox", "sleep", "600"], StopSignal: "SIGKILL"}}' > config.json
archive() {
    echo '[{"Config": "config.json", "RepoTags": ["'$1'"], "Layers": ["layer.tar"]}]' > manifest.json
    tar -cz manifest.json config.json layer.tar
}
archive shop:1 > $D/data/images/shop.tar.gz; echo nonsense > $D/data/images/broken.tar
cat > $D/data/manifests/shop.yaml <<END
apiVersion: v1
kind: Pod
metadata: {name: shop}
spec:
  volumes: [{name: v, persistentVolumeClaim: {claimName: orders}}]
  containers: [{name: c, image: "shop:1", imagePullPolicy: Never, volumeMounts: [{name: v, mountPath: /v}]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
END
timeout 100 $M up $F --detach >/dev/null || cat $D/state/martlet.log
echo "== runs"; until_true k get pod shop; k wait pod/shop --for condition=Ready --timeout 2m
echo "== status"; $M status --data-dir $D/data 2>&1 | grep -oE 'shop.yaml +2 objects|broken.tar was not imported' | tr -s ' ' | sort
echo "== kubelet"; grep -c 'static pod manifest' $D/state/martlet.log
echo "== import"; archive two:1 > two.tgz
archive three:1 | $M image import --data-dir $D/data missing.tar two.tgz - 2> $D/errors | grep -oE '(two|three):1' | uniq
grep -o 'import missing.tar' $D/errors
echo "== pruned"; rm $D/data/manifests/shop.yaml; k wait pvc/orders --for delete --timeout 2m >/dev/null; k get pods,pvc
