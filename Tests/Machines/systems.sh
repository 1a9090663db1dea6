#!/bin/bash
# Takes the files of a release through one scenario on each of several virtual machines: `make check NAME=vm`.
# Logs are left in .build/machines/systems, or in MACHINES. With KEEP=1, the machine of a failed check goes on running.
# Usage: systems.sh DIST [SYSTEM...]
# shellcheck disable=SC2317 # `check` calls the functions that it is given.
set -euo pipefail
here=$(dirname "$(realpath "$0")") dist=$(realpath "$1")
build=$(realpath -m "$here/../../.build/machines")
systems=(debian-12 debian-13 rpm busybox openrc arm64 256-mb docker docker-cgroup-v1 podman user)
[ $# = 1 ] || systems=("${@:2}")
export MACHINES=${MACHINES:-$build/systems} BASE_IMAGE MEMORY KERNEL_FLAGS
export EXTRA_DISK=$MACHINES/files.img
# shellcheck source=/dev/null
. "$here/../Harness/wait.sh" && . "$here/report.sh" && . "$here/conditions.sh" && . "$here/scenario.sh"

# The owner of the cluster is root, or the ordinary user ada.
mctl() { $owner "/files/mctl-$architecture" "$@"; }
martlet() { if [ "$way" = container ]; then as_root "$engine" exec martlet martlet "$@"; else $owner martlet "$@"; fi; }
describe() {
    mctl get pods,events -A
    martlet status
    martlet logs | tail -n 60
    as_root 'dmesg | tail -n 20'
}

choose() {
    local image=(base-image.sh trixie "$build/trixie") bookworm=(base-image.sh bookworm "$build/bookworm")
    architecture=amd64 way=file owner=as_root https=443 has_service=1 MEMORY=1024 KERNEL_FLAGS=
    case $1 in
        debian-12) image=("${bookworm[@]}") way=deb ;;
        debian-13) ;;
        rpm) way=rpm ;;
        busybox) image=(bare-image.sh amd64 "$build/busybox") has_service= ;;
        openrc) image=(bare-image.sh amd64 "$build/openrc" openrc) ;;
        arm64) image=(bare-image.sh arm64 "$build/arm64") has_service='' architecture=arm64 ;;
        256-mb) image=("${bookworm[@]}") MEMORY=256 ;;
        docker | podman) way=container engine=$1 owner=as_ada ;;
        docker-cgroup-v1)
            way=container engine=docker owner=as_ada
            KERNEL_FLAGS='systemd.unified_cgroup_hierarchy=0' image=("${bookworm[@]}") ;;
        user) way=user owner=as_ada https=8443 has_service= ;;
        *) echo "There is no system $1." >&2; exit 2 ;;
    esac
    BASE_IMAGE=${image[2]}
    "$here/${image[0]}" "${image[@]:1}"
}

# The disk that all machines have at /files.
gather_files() {
    local files=$MACHINES/files download
    mkdir -p "$files"
    cp "$dist"/{install.sh,martlet-linux-*,martlet-image-amd64.tar,*amd64.deb,*x86_64.rpm} "$here"/{scenario,greedy}.yaml "$files"
    for download in "$dist"/mctl-linux-*.xz; do xzcat "$download" | install /dev/stdin "$files/mctl-$(basename "${download##*-}" .xz)"; done
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=server.test \
        -addext subjectAltName=DNS:server.test -keyout "$files/tls.key" -out "$files/tls.crt" 2> /dev/null
    chmod -R a+rX "$files"
    mke2fs -q -t ext4 -d "$files" "$EXTRA_DISK" 1G > /dev/null
}

mounts_files() { as_root 'mkdir -p /files && mount -t ext4 -o ro /dev/vdb /files'; }
# Debian 12's image has Docker only as a download.
has_an_engine() {
    [ "$way" != container ] || as_root 'command -v docker || apt-get install -y -q --no-install-recommends docker.io'
}
boots() { machine start && mounts_files && has_an_engine && traces > "$MACHINES/traces"; }

# The ways to install, and to remove

downloads() { as_root busybox httpd -p 127.0.0.1:8000 -h /files && $owner MARTLET_URL=http://127.0.0.1:8000 sh /files/install.sh; }
has_a_node() { eventually mctl wait --for condition=Ready nodes --all; }
starts_the_unit() { as_root systemctl enable --now martlet && eventually martlet kubeconfig --merge && has_a_node; }

install_file() { downloads; }
remove_file() { martlet uninstall && as_root 'grep hello /var/lib/martlet/volumes/*/data/index.html && rm -r /var/lib/martlet'; }
install_deb() { as_root 'dpkg -i /files/*.deb' && starts_the_unit; }
# The cluster moves to an installation from the file, which the late purge of the package must leave alone.
remove_deb() {
    as_root 'cp /usr/bin/martlet . && dpkg --remove martlet && ./martlet install --no-start && rm martlet' &&
        as_root 'dpkg --purge martlet && test -e /var/lib/martlet/pki' && remove_file
}
# Debian's rpm does not know that there is a shell.
install_rpm() { as_root 'rpm -i --nodeps /files/*.rpm' && starts_the_unit; }
remove_rpm() { martlet reset --delete-volumes && as_root rpm -e martlet; }
install_user() {
    as_root 'loginctl enable-linger ada && systemctl start user@1000' && downloads &&
        martlet up --detach --publish-address 0.0.0.0 --publish 30081
}
remove_user() { martlet reset --delete-volumes && as_ada 'rm .local/bin/*'; }
install_container() {
    as_root 'id ada || useradd -m ada' && as_root "$engine" load -i /files/martlet-image-amd64.tar && as_ada mkdir .kube || return
    grep 'needs a privileged container' <<< "$(as_root "$engine" run --rm localhost/martlet 2>&1)" && runs_container
}
runs_container() {
    as_root "$engine" run -d --name martlet --privileged --stop-timeout 130 -v martlet:/var/lib/martlet -v /home/ada/.kube:/kube \
        -p 127.0.0.1:6443:6443 -p 443:443 -p 30081:30081 localhost/martlet && has_a_node
}
remove_container() { as_root "$engine rm -f martlet && $engine volume rm martlet && $engine rmi localhost/martlet"; }
leaves_no_trace() { "remove_$way" && traces | diff "$MACHINES/traces" -; }

# Bad input, on a machine that has loaded few modules so far

# refuses PATTERN COMMAND
refuses() {
    local output
    output=$(as_root "$2" 2>&1) && return 1
    echo "$output"
    [[ $output =~ $1 ]]
}
refuses_bad_input() {
    local download=martlet-linux-$architecture.xz
    as_root "mkdir bad && cd bad && head -c 1000000 /files/$download > $download && httpd -p 127.0.0.1:8001 &&
        xzcat /files/$download > whole && head -c -1000 whole > cut && chmod +x whole cut" &&
        refuses 'the download is incomplete' 'MARTLET_URL=http://127.0.0.1:8001 sh /files/install.sh' &&
        refuses 'its end is missing' 'bad/cut install' && as_root mv /lib/modules bad &&
        refuses 'modprobe overlay.*modprobe nf_tables.*modprobe bridge.*modprobe veth' 'bad/whole install' &&
        as_root 'mv bad/modules /lib && rm -r bad' && traces | diff "$MACHINES/traces" -
}

# The scenario

runs_the_workload() {
    martlet up --detach --sample && mctl delete deployment/hello service/hello --wait=false &&
        mctl create secret tls server --cert /files/tls.crt --key /files/tls.key && deploys_the_scenario
}
answers_at_the_node_port() { eventually prints hello curl -sSm 20 --noproxy '*' "127.0.0.1:$(machine port 30081)"; }
answers_with_tls() {
    eventually prints hello curl -sSm 20 --noproxy '*' --cacert "$MACHINES/files/tls.crt" \
        --connect-to "::127.0.0.1:$(machine port "$https")" https://server.test
}
answers() { answers_inside && answers_at_the_node_port && answers_with_tls; }
restores() {
    mctl create configmap before && martlet backup backup.tar && mctl delete configmap before &&
        martlet stop && martlet restore backup.tar && eventually mctl get configmap before && answers
}
restarts() {
    if [ "$way" = container ]; then
        as_root "$engine stop martlet" && prints 0 as_root "$engine wait martlet" && as_root "$engine start martlet" &&
            answers && prints $'preStop\nTERM' fetch server/end && as_root "$engine rm -f martlet" && runs_container
    elif [ -n "$has_service" ]; then
        machine reboot reboot && mounts_files
    else
        martlet stop --shutdown && machine reboot reboot && mounts_files && martlet up --detach
    fi && answers && prints $'preStop\nTERM' fetch server/end
}

machine stop
rm -rf "$MACHINES"
gather_files
[ -n "${KEEP:-}" ] || trap 'machine stop; rm -rf "$MACHINES"/files*' EXIT
for system in "${systems[@]}"; do
    choose "$system"
    require "$system: the machine boots" boots
    [ "$system" != busybox ] || require "$system: bad downloads and a kernel without modules are refused" refuses_bad_input
    require "$system: Martlet installs and starts" "install_$way"
    require "$system: pods run with crun and runc, and write to a volume" runs_the_workload
    require "$system: DNS, a Service and a host port work" answers_inside
    require "$system: a node port answers" answers_at_the_node_port
    require "$system: an Ingress answers with its certificate" answers_with_tls
    check "$system: limits hold" has_limits
    check "$system: martlet status finds nothing" eventually martlet status
    require "$system: a backup is restored" restores
    require "$system: pods stop in good order, and are back after a restart" restarts
    check "$system: its removal leaves no trace" leaves_no_trace
    machine stop
done
finish
