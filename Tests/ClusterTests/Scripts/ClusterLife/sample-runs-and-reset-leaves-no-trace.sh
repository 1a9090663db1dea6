# shellcheck shell=bash
traces() {
    mount | sort; ip -br link | cut -d' ' -f1 | sort; nft list ruleset
    sysctl net.ipv4.ip_forward net.ipv4.conf.all.route_localnet
    # shellcheck disable=SC2009 # pgrep cannot leave out what matches a second pattern.
    ps -eo args | grep -E "martlet" | grep -vE "grep|martlet-test|defunct|bash"
}
sysctl -qw net.ipv4.ip_forward=0 net.ipv4.conf.all.route_localnet=0
before=$(traces)
echo "== up"; timeout 100 $M up $F --detach --sample; echo "status $?"
echo "== process"; pid=$(cat $D/state/martlet.pid)
grep -qE "martlet.*-system$|[.]service$" /proc/$pid/cgroup && echo weighed
# What the kernel lets anybody here have.
most=$(echo -999 2>/dev/null >/proc/$BASHPID/oom_score_adj; cat /proc/$BASHPID/oom_score_adj)
[ "$(cat /proc/$pid/oom_score_adj)" = "$most" ] && echo protected
# Others on this machine may have groups, too.
groups=$(sed -nE 's|.*/(martlet[^/]*)-system$|\1|p' /proc/$pid/cgroup | head -n 1)
echo "== again"; timeout 100 $M up $F --detach --sample; echo "status $?"
echo "== host port"; k run port --image=martlet.local/hello:1 \
    --overrides='{"spec":{"containers":[{"name":"port","image":"martlet.local/hello:1","ports":[{"containerPort":8080,"hostPort":8088}]}]}}'
k wait --for=condition=Ready pod/port --timeout=120s; eventually curl -s -m 5 192.0.2.1:8088
echo "== kill"
kill -9 $(cat $D/state/martlet.pid); until_true flock -n $D/state/martlet.pid true
answers=$(for n in $(seq 30); do curl -s -m 20 192.0.2.1:30080; done | sort -u | wc -l); echo "$answers"
echo "== adopt"; timeout 100 $M up $F --detach --sample; echo "status $?"
echo "== refused"; grep -c forbidden $D/state/martlet.log
echo "== reset"; timeout 60 $M reset $F; echo "status $?"
echo "== traces"; diff <(echo "$before") <(traces) && echo none; ls $D
find /sys/fs/cgroup -name "${groups:-martlet}*"
