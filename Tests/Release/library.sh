#!/bin/bash
# `make check NAME=library`: uses the libraries as another package does.
#   library.sh build FOLDER
#       Tags a copy of the work tree in FOLDER, and builds the guide's package, which depends on it by URL and version.
#   library.sh run FOLDER MARTLET [KUBERNETES]
#       As root, runs that package's operator from outside and as a pod: on Martlet, and on a cluster of the programs in
#       the directory KUBERNETES.
set -euo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
root=$(realpath "$here/../..") folder=$(realpath -m "$2")
example=$root/Sources/Examples/WebsiteOperator programs=$folder/websites/.build/release

build() {
    local guide=$root/Sources/Guide.docc/Library.md version
    mkdir -p "$folder"/websites/Sources/{WebsiteOperator,informer-bench}
    git init --quiet --bare "$folder/martlet.git"
    copy() { git -C "$root" --git-dir "$folder/martlet.git" --work-tree . -c user.name=test -c user.email=test@example.com "$@"; }
    copy add --all Package.swift Generated Sources Tests
    copy commit --quiet --allow-empty --message "Copy the work tree"
    # The package manager remembers the commit of each version, so that no version can be used twice.
    version=0.1.$(date +%s)
    copy tag "$version"

    cd "$folder/websites"
    sed -n "/swift-tools-version/,/^)/ { s|https://example.com|file://$folder|; s|0\.1\.0|$version|; p }" "$guide" > Package.swift
    echo 'package.targets.append(.executableTarget(name: "informer-bench",
        dependencies: [.product(name: "KubernetesClient", package: "martlet")]))' >> Package.swift
    cp -p "$example"/*.swift Sources/WebsiteOperator
    cp -p "$root"/Sources/Programs/informer-bench/*.swift Sources/informer-bench
    swift package update
    eval "$(grep '^swift build' "$guide") -debug-info-format none"
}

if [ "$1" = build ]; then
    build
    exit
elif [ $$ != 1 ]; then
    for name in martlet ${4:+kubernetes}; do
        echo "== $name"
        (SIDE=$name become_machine "$@")
    done
    exit
fi

M=$(realpath "$3") peers=${4:-} address=192.0.2.1 image=martlet.local/hello:1
make_cluster_directory
# shellcheck source=../Benchmarks/real-kubernetes.sh
. "$root/Tests/Benchmarks/real-kubernetes.sh"
PATIENCE=300 POLL_SECONDS=1
timed_out() { echo "failed: $*"; tail $D/*.log; kubectl describe pods; exit 1; }
ip link set lo up
add_uplink

# pack NAME COMMAND: makes $D/image/image.tar of the files in $D/files.
pack() { mkdir -p $D/image && image_archive $1 $D/files "{Cmd: (\"$2\" / \" \")}" > $D/image/image.tar; }
install -D /bin/busybox $D/files/bin/busybox
$D/files/bin/busybox --install $D/files/bin
pack $image 'sleep 86400'

if [ $SIDE = martlet ]; then
    $M up --detach $F > $D/up.log
    import=("$M" image import --data-dir "$D/data" "$D/image/image.tar")
    until_true "${import[@]}"
else
    start_kubernetes --enable-admission-plugins OwnerReferencesPermissionEnforcement
    # shellcheck disable=SC2119 # It needs no flags.
    start_controllers
    $peers/kube-scheduler --kubeconfig $KUBECONFIG --leader-elect=false > $D/scheduler.log 2>&1 &
    # This stands in for kube-proxy, which would change the machine's kernel settings.
    nft "table ip api { chain api { type nat hook prerouting priority -100; ip daddr 10.0.0.1 tcp dport 443 dnat to $address:6443; }; }"
    import=(ctr -n k8s.io images import "$D/image/image.tar")
fi
kubectl version | grep Server

serves() {
    kubectl get pods -l example.com/website=$1 -o jsonpath='{.items[0].status.podIP}' |
        xargs curl -fsS --noproxy '*' --max-time 5 | grep -x "$2"
}
is_gone() { [ -z "$(kubectl get deployment/website-$1 service/website-$1 --ignore-not-found 2>&1)" ]; }
# A Website is served, reports that, follows a change, and takes its Deployment and Service along when it is deleted.
try_website() {
    sed "s/name: hello/name: $1/" "$example/website.yaml" > $D/website.yaml
    until_true kubectl apply -f $D/website.yaml
    until_true kubectl wait website/$1 --for condition=Available
    until_true serves $1 'Hello from Swift'
    kubectl get websites
    kubectl patch website/$1 --type merge --patch '{"spec": {"text": "changed"}}'
    until_true serves $1 changed
    echo "The operator's anonymous memory:$(sed -n 's/RssAnon:\s*/ /p' "/proc/$(pgrep -x WebsiteOperator)/status")"
    kubectl delete website/$1
    until_true is_gone $1
}

"$programs/WebsiteOperator" crds | kubectl apply -f -
"$programs/WebsiteOperator" > $D/operator.log 2>&1 &
try_website outside
kill $! && wait $!

install -s "$programs/WebsiteOperator" $D/files/bin
ldd "$programs/WebsiteOperator" | grep -o '/[^ ]*' | xargs cp --dereference --parents -t $D/files
pack martlet.local/operator:1 WebsiteOperator
until_true "${import[@]}"
"$programs/WebsiteOperator" manifests martlet.local/operator:1 default | kubectl apply -f -
until_true kubectl rollout status deployment/websites --timeout 30s
try_website in-a-pod
kubectl logs deployment/websites
echo "The operator works on $SIDE, from outside and as a pod."
