# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null; k delete deploy/hello --now >/dev/null
tables() { nft list tables inet | grep -c policy; }
start web; start friend; k expose pod web --port=8080 >/dev/null
k wait --for=condition=Ready pod/web pod/friend --timeout=120s >/dev/null
echo "== none"; tables; eventually reach friend $web
echo "== allowed"
policy deny 'podSelector: {}, policyTypes: [Ingress, Egress]'; until_true tables
allow_web; allow_egress
eventually reach friend $web; eventually reach web $web; target=$(address web):8080
curl -s -m 20 $target
echo "== first packet"
# One datagram, which nothing repeats, and one try where it must not get.
try="nslookup -type=a -retry=1 -timeout=20 ${web%:*} | /bin/busybox grep -c ^Name"
try="$try; /bin/busybox timeout 1 wget -qO- $target; echo done; exec sleep 1000"
k run stranger --image=martlet.local/hello:1 --command -- sh -c "$try" >/dev/null
until_true eval 'k logs stranger | grep done'; k logs stranger | grep -v Terminated
echo "== node"; blocked friend 192.0.2.1:10250
echo "== repaired"
nft flush table $(nft list tables inet | grep policy | cut -d ' ' -f 2-); blocked stranger $target
echo "== down"
namespace=/proc/$(pgrep -fx '[/a-z ]*sleep 1000')/ns/net
kill -9 $(cat $D/state/martlet.pid); until_true flock -n $D/state/martlet.pid true
nsenter --net=$namespace curl -s -m 1 $target; echo $?
until_true timeout 100 $M up $F --detach
echo "== relabelled"; k label pod stranger app=friend >/dev/null; eventually reach stranger $web
echo "== deleted"; k delete networkpolicies --all >/dev/null; until_true eval '! tables'; tables
echo "== reset"; allow_web; until_true tables; $M reset $F >/dev/null; nft list ruleset
