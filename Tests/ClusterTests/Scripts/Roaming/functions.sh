# shellcheck shell=bash
echo 'nameserver 203.0.113.53' > $D.resolv; mount --bind $D.resolv /etc/resolv.conf; rm $D.resolv
field() { k get $1 -o jsonpath="{$2}"; echo; }
is() { local wanted=$1; shift; [ "$("$@")" = "$wanted" ]; }
node_ips() { field nodes '..addresses[?(@.type=="InternalIP")].address'; }
logged() { grep -rhs --include 'martlet.log' -- "$1" $D; }
get() { curl -sf -m 2 --noproxy '*' "$@"; }
address() { ip address flush up0 scope global; ip address add $1/24 dev up0; }
