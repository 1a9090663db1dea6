# shellcheck shell=bash
# Functions for the transcripts about a released martlet, which carries the programs that it runs.
. $HERE/../Lifecycle/functions.sh
use network

# make_release: makes such a program at $D/martlet, and keeps what it may write outside of $D on this machine.
make_release() {
    # A debug build needs the toolchain's libraries, which may lie below /usr/local or in a closed home directory.
    mkdir $D/lib && ldd $M | awk '$3 ~ "/swift/" { print $3 }' | xargs -r cp -t $D/lib && ldconfig -X $D/lib || return
    $ROOT/Sources/Packaging/Distribution/bundle.py ${M%/*} $D/martlet && chmod 755 $D &&
        overlay /opt && mount -t tmpfs -o mode=755 none /var/lib && mount -t tmpfs none /var/log &&
        mount -t tmpfs -o mode=755 none /run && mount -t tmpfs -o mode=755 none /usr/local
}

# configure_directories: makes the directories in $D those of the machine's own cluster.
configure_directories() {
    mkdir /etc/martlet && cat > /etc/martlet/config.yaml << END
{apiVersion: martlet.io/v1, kind: ClusterConfiguration,
 dataDirectory: $D/data, stateDirectory: $D/state, kubeconfig: $D/kubeconfig}
END
}

# hide_host_programs: leaves the machine without the programs and the account that a node needs.
hide_host_programs() {
    local path
    for path in $(type -P crun runc nft haproxy ip bridge xtables-nft-multi busybox slirp4netns); do
        mount --bind /dev/null $path || return
    done
    mount -t tmpfs none /usr/lib/cni && mount -t tmpfs none /usr/lib/*/xtables && sed -i /^haproxy:/d /etc/passwd
}

# files: lists the places that an installation writes to.
files() { find /usr/local /var/lib /var/log /run /opt/cni /etc/cni /etc/crictl.yaml 2> /dev/null | sort; }

# as_ada COMMAND: runs a command as an ordinary user.
as_ada() { (cd $D/home && setpriv --reuid 4321 --regid 4321 --clear-groups env -i HOME=$D/home PATH=/usr/bin "$@"); }

# deploy_scenario: runs the workload of `make check NAME=vm`, whose server answers hello.
deploy_scenario() {
    quietly kubectl apply --validate=false -f $ROOT/Tests/Machines/scenario.yaml && await pod/server ready &&
        await pod/client ready && kubectl exec server -- sh -c 'echo hello > /data/index.html'
}
