# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null || cat $D/state/martlet.log
P=$D/data/pki; api=https://127.0.0.1:6443; kubelet=https://127.0.0.1:10250
admin="--cert $P/admin.crt --key $P/admin.key"; node_client="--cert $P/kubelet.crt --key $P/kubelet.key"
node=$(kubectl get nodes -o jsonpath='{.items[0].metadata.name}')
asked=$(date +%s); account="Authorization: Bearer $(kubectl create token default)"
is() { [ "$1" = "$2" ] || echo "'$2' instead of '$1'"; }
code() { curl -sk -m 10 -o /dev/null -w '%{http_code}' "$@"; }
unanswered() { case $(code "$@") in 2*) echo "answered: $*";; esac; }
nobody() { setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }
# Passes on what does not say that something was refused.
refused() { text=$(cat); grep -qiE 'permission denied|forbidden|not allowed' <<<"$text" || echo "done: $text"; }
closed() { for port in "$@"; do for host in 127.0.0.1 192.0.2.1; do
    (exec 3<>/dev/tcp/$host/$port) 2>/dev/null && echo "$host:$port is open"; done; done; }
# What the client itself would not do by default, it is told to do.
old() { curl -sk -m 60 --ciphers DEFAULT@SECLEVEL=0 --tlsv1 --tls-max 1.1 -o /dev/null $1; is 35 $?; }
weak() { curl -sk -m 60 --ciphers 'ECDHE+SHA1:RSA+SHA1:@SECLEVEL=0' --tls-max 1.2 -o /dev/null $1; is 35 $?; }
