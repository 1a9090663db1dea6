# shellcheck shell=bash
timeout 100 $M up $F --detach >/dev/null
sudo() { "$@"; }
mctl() { $MCTL "$@"; }
martlet() { if [ $1 = restore ]; then $M "$@" $F; else $M "$@" --data-dir $D/data; fi; }
mkdir -p $D/work $D/image/bin; cd $D/image; cp /bin/busybox bin; echo open > index.html
tar -cf layer.tar bin index.html
jq -n --arg layer sha256:$(sha256sum layer.tar | cut -c 1-64) '{
    os: "linux", architecture: "'$(dpkg --print-architecture)'", rootfs: {type: "layers", diff_ids: [$layer]},
    config: {Cmd: ["/bin/busybox", "httpd", "-f", "-p", "8080"], StopSignal: "SIGKILL"}}' > config.json
echo '[{"Config": "config.json", "RepoTags": ["shop:1"], "Layers": ["layer.tar"]}]' > manifest.json
tar -cf $D/work/shop.tar manifest.json config.json layer.tar; cd $D/work
