# shellcheck shell=bash
mkdir -p $D/etc/{upper,work} $D/home; chown 4321:4321 $D/home; chmod 755 $D
mount -t overlay -o lowerdir=/etc,upperdir=$D/etc/upper,workdir=$D/etc/work none /etc; rm -rf /etc/martlet
echo "ada:x:4321:4321::$D/home:/bin/sh" >> /etc/passwd
unset KUBECONFIG; F="--data-dir $D/data --state-dir $D/state"; file=$D/home/.kube/config
as_sudo() { SUDO_UID=4321 timeout 100 $M "$@" 2>&1 | sed -E "s,$D,,g; s/ after [^:]*//"; }
echo "== up"; as_sudo up $F --detach | grep Ready
stat -c '%u:%g %a' $file; stat -c %u $D/home/.kube; k --kubeconfig $file get nodes -o name | wc -l
echo "== broken"; cp $file $D/good; echo 'clusters: 1' > $file
as_sudo kubeconfig --merge --data-dir $D/data; cat $file; cat $D/good > $file
echo "== not theirs"; mkdir $D/roots
KUBECONFIG=$D/roots/config as_sudo kubeconfig --merge --data-dir $D/data | grep -o 'Permission denied'
echo "== device"; mknod $D/null c 1 3
KUBECONFIG=$D/null $M kubeconfig --merge --data-dir $D/data 2>&1 | grep -o 'not a regular.*'
echo "== tunnel"; $M kubeconfig --data-dir $D/data --server 127.0.0.2 > $D/other
k --kubeconfig $D/other get --raw /livez; echo
echo "== refused"; as_sudo kubeconfig --data-dir $D/data --user ada --role edt | cut -d : -f 1,2
echo "== reset"; as_sudo reset $F | grep -E 'context.*home|Nothing'; ls -A $D/home/.kube
