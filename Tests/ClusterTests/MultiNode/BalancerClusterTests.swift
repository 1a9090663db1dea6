import Foundation
import TestSupport
import Testing

/// Martlet's own load balancers, asked by a client outside the nodes' network namespaces.
struct BalancerClusterTests {
    private static let functions = #"""
        prints() { local text=$1; shift; "$@" | grep -qE -- "$text"; }
        lacks() { ! prints "$@"; }
        get() { k get service $1 -o jsonpath="$2"; echo; }
        addresses() { get $1 '{.status.loadBalancer.ingress[*].ip}'; }
        problem() { until_true prints . get $1 '{..conditions..message}'; get $1 '{..conditions..message}'; }
        balance() { k expose deployment hello --name $1 --type LoadBalancer --port $2 --target-port 8080 >/dev/null; }
        change() { k patch service $1 -p "$2" >/dev/null; }
        ask() { $outside curl -gs -m ${2:-1} http://$1/; }
        answers() { until_true prints ^hello ask $1 && echo "answers at $1"; }

        """#

    @Test(.isolatedMachine) func oneNodeServesAtItsOwnAddressAndAtAPools() throws {
        let output = try IsolatedMachine.run(
            Self.functions + #"""
                hostname one; unshare -n sleep 900 >/dev/null 2>&1 & client=$!; outside="nsenter -n -t $client"
                until_true lacks up0 $outside ip link
                ip link set up1 netns $client
                $outside sh -c 'ip address add 192.0.2.2/24 dev up1; ip link set up1 up'
                timeout 100 $M up $F --detach --sample > $D/up 2>&1 || cat $D/up
                echo "== own address"; balance web 80; answers 192.0.2.1
                echo "== conflicts"; balance second 80; problem second; balance api 6443; problem api
                until_true prints 6443 k get events --field-selector reason=SyncLoadBalancerFailed && echo told
                k delete service api >/dev/null
                change web '{"spec": {"ports": [{"name": "more", "port": 6443}, {"name": "web", "port": 80}]}}'
                until_true prints 192 addresses second && lacks . addresses web && echo "the next has its turn"
                k delete service web second >/dev/null
                until_true lacks load-balancer-ports k get nodes -o yaml && echo "no annotation"
                balance web 80
                echo "== pool"
                $M stop $F >/dev/null
                timeout 100 $M up $F --detach --load-balancer-pool 192.0.2.100 > $D/up 2>&1 || cat $D/up
                answers 192.0.2.100; addresses web; balance second 80; problem second
                echo "== source ranges"
                change web '{"spec": {"loadBalancerSourceRanges": ["198.51.100.0/24"]}}'
                until_true lacks hello ask 192.0.2.100 0.3 && echo "kept out"
                change web '{"spec": {"loadBalancerSourceRanges": ["192.0.2.2/32"]}}'; answers 192.0.2.100
                echo "== reset"
                $M reset $F >/dev/null; { ip address; ip neighbour; ip neighbour show proxy; } | grep -c 192.0.2.100
                """#
        )
        KubectlScript.compare(
            output,
            [
                "own address": "answers at 192.0.2.1",
                "conflicts": """
                port 80/TCP is in use by service default/web
                port 6443/TCP is in use on node one
                told
                the next has its turn
                no annotation
                """,
                "pool": "answers at 192.0.2.100\n192.0.2.100\nthe pool has no free IPv4 address",
                "source ranges": "kept out\nanswers at 192.0.2.100",
                "reset": "0",
            ]
        )
    }

    /// The pod and the control plane are on node-1, which is excluded; the two workers take turns. A failover is over
    /// when the client's neighbour entry has changed, which it does by the announcement alone, and the pod answers.
    private static let cluster = #"""
        . \#(URL(filePath: #filePath).deletingLastPathComponent().path)/local-cluster.sh
        if [[ $vip = *:* ]]; then host=[$vip] pods=fd00:10:244::/56; else host=$vip pods=10.244.0.0/16; fi
        $M up $F --nodes 3 --sample --pod-cidr $pods --load-balancer-pool $vip > $D/up 2>&1 || { cat $D/up; exit; }
        k patch deployment hello -p '{"spec": {"replicas": 1, "template": {"spec": {"nodeName": "node-1"}}}}' >/dev/null
        k label node node-1 node.kubernetes.io/exclude-from-external-load-balancers= >/dev/null
        k rollout status deployment hello >/dev/null; balance web 80
        for name in node-{2,3}; do until_true prints 88b5 node exec $name -- cat /proc/net/packet || echo absent; done
        holders() { for name in node-{1,2,3}; do prints " $vip/" node exec $name -- ip -o address && echo $name; done; }
        station() { ip neighbour show $vip | grep -oP 'lladdr \K\S+'; }
        settled() {
            holder=$(holders); [[ $holder = node-[23] ]] && prints ^hello ask $host &&
                prints "$(station)" node exec $holder -- ip link show eth0
        }
        moved() { [ "$(station)" != $before ] && prints ^hello ask $host 0.3; }
        fault_off() { node stop $1; }
        fail_over() {
            until_true settled || echo "not settled: $holder"
            before=$(station); local start=$(milliseconds)
            fault_$1 $holder; until_true moved && echo "moved"
            echo "$1 $(($(milliseconds) - start))" >> $D/times
        }

        """#

    private static func run(at address: String, _ script: String) throws -> [String: String] {
        try IsolatedMachine.run("vip=\(address)\n" + Self.functions + Self.cluster + script)
    }

    @Test(.isolatedMachine, .long) func anAddressMovesWhileTheAPIServerIsAway() throws {
        let output = try Self.run(
            at: "fd00:172:30::c8",
            #"""
            echo "== away"
            until_true settled; fault_kill node-1; fail_over kill
            until_true settled && echo "one holder"
            echo "== local"
            node start node-1 >/dev/null
            change web '{"spec": {"externalTrafficPolicy": "Local"}}'
            k label node node-1 node.kubernetes.io/exclude-from-external-load-balancers- >/dev/null
            only_first() { [ "$(holders)" = node-1 ]; }; until_true only_first && answers $host
            port=$(get web '{.spec.healthCheckNodePort}')
            health() { node exec $1 -- curl -s -m 1 -o /dev/null -w '%{http_code}' http://localhost:$port/healthz; }
            until_true prints 200 health node-1 && until_true prints 503 health $holder && echo "healthy on node-1"
            """#
        )
        KubectlScript.compare(
            output,
            ["away": "moved\none holder", "local": "answers at [fd00:172:30::c8]\nhealthy on node-1"]
        )
    }

    @Test(
        .isolatedMachine,
        .long,
        arguments: ["172.30.0.200", "fd00:172:30::c8"]
    )
    func failoverTakesUnderTwoSeconds(address: String) throws {
        let output = try Self.run(
            at: address,
            #"""
            echo "== moves"
            for fault in kill pause cut off; do fail_over $fault; node start $holder >/dev/null; done
            echo "== slow"; awk '$2 >= 2000' $D/times
            echo "== times"; cat $D/times
            """#
        )
        print("failover of \(address) in ms:\n\(output["times"] ?? "")")
        KubectlScript.compare(output, ["moves": "moved\nmoved\nmoved\nmoved", "slow": ""])
    }
}
