# shellcheck shell=bash
# Functions that make images without a registry, for tests and benchmarks.

# image_archive NAME DIRECTORY CONFIG: prints an image of a directory, as `docker save` would write it.
# CONFIG is a jq object with fields of the image's configuration.
image_archive() (
    scratch=$(mktemp -d) && trap 'rm -r $scratch' EXIT || exit
    tar --mtime @0 --sort name -C $2 -cf $scratch/layer.tar . && cd $scratch || exit
    jq -n --arg layer "sha256:$(sha256sum layer.tar | cut -c 1-64)" --arg machine "$(dpkg --print-architecture)" '{
        os: "linux", architecture: $machine, rootfs: {type: "layers", diff_ids: [$layer]}, config: {Env: ["PATH=/bin"]}
    } | .config += '"$3" > config.json || exit
    echo '[{"Config": "config.json", "RepoTags": ["'$1'"], "Layers": ["layer.tar"]}]' > manifest.json
    tar -c manifest.json config.json layer.tar
)

# busybox_image NAME [CONFIG]: prints an image with busybox, which by default serves its pod's name at port 8080.
busybox_image() (
    cd "$(mktemp -d -p $D.harness)" && mkdir -p root/{bin,etc,tmp,www} && cp /bin/busybox root/bin || exit
    for tool in sh httpd hostname sleep cat echo wget nslookup ls env id tar sha256sum stty tty wc nc true; do
        ln -s busybox root/bin/$tool
    done
    echo root:x:0:0::/:/bin/sh > root/etc/passwd
    server='{Cmd: ["sh", "-c", "hostname > /www/index.html; exec httpd -f -p 8080 -h /www"]}'
    image_archive $1 root "$server + ${2:-null}"
)

# make_image NAME MEGABYTES: writes $D/image/image.tar, an image that sleeps and has so many random bytes.
make_image() {
    local root=$D/image/root
    install -D /bin/busybox $root/bin/busybox && head -c "$2"MB /dev/urandom > $root/ballast &&
        image_archive $1 $root '{Cmd: ["/bin/busybox", "sleep", "600"], StopSignal: "SIGKILL"}' > $D/image/image.tar
}
