import TestSupport
import Testing

/// NetworkPolicies in running clusters. The matrix of all their fields is in `PolicyMatrixTests`.
struct NetworkPolicyTests {
    /// `reach POD HOST` tries for a second; `denied POD HOST` succeeds only where that try was made, and timed out.
    private static let functions = #"""
        start() {
            k run $1 --image=martlet.local/hello:1 --labels=app=$1 \
                --overrides='{"spec": {"terminationGracePeriodSeconds": 0'"${2:+, $2}"'}}' >/dev/null
        }
        policy() {
            kubectl apply -f - >/dev/null <<< "---
                {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1}, spec: {$2}}"
        }
        address() { k get pod $1 -o jsonpath='{.status.podIP}'; }
        reach() { k exec $1 -- /bin/busybox timeout 1 /bin/busybox wget -qO- http://$2; }
        denied() { reach "$@" | grep -qE 'code (143|124)'; }
        blocked() { until_true denied "$@" && echo blocked; }
        allow_web() {
            policy web 'podSelector: {matchLabels: {app: web}},
                ingress: [{from: [{podSelector: {matchLabels: {app: friend}}}], ports: [{port: 8080}]}]'
        }
        allow_egress() {
            policy out 'podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]},
                {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}},
                    podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}]}]'
        }
        web=web.default.svc.cluster.local:8080

        """#

    @Test(.isolatedMachine) func policiesHoldFromAPodsStartAndWhileMartletIsDown() throws {
        let output = try IsolatedMachine.run(
            Self.functions + #"""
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
                """#
        )
        KubectlScript.compare(
            output,
            [
                "none": "0\nweb", "allowed": "web\nweb\nweb", "first packet": "1\ndone", "node": "blocked",
                "repaired": "blocked", "down": "28", "relabelled": "web", "deleted": "0", "reset": "",
            ]
        )
    }

    @Test(.isolatedMachine, .long) func adminPoliciesComeFirstAndLastWithIPv6Alone() throws {
        let output = try IsolatedMachine.run(
            Self.functions + #"""
                ip address flush dev up0 scope global; ip address add 2001:db8:1::1/64 dev up0 nodad
                ip route add default via 2001:db8:1::2
                timeout 100 $M up $F --detach --sample --admin-network-policy true >/dev/null
                k delete deploy/hello --now >/dev/null
                admin() {
                    kubectl apply -f - 2>&1 <<< "---
                        {apiVersion: policy.networking.k8s.io/v1alpha1, kind: $1NetworkPolicy, metadata: {name: $2},
                        spec: {subject: {namespaces: {}}, $3}}"
                }
                all='[{namespaces: {}}]'
                until_true admin BaselineAdmin default "ingress: [{action: Deny, from: $all}]"
                until_true admin Admin nodes 'priority: 1, egress: [{action: Deny, to: [{nodes: {}}]}]'
                start web; start friend; k expose pod web --port=8080 >/dev/null
                k wait --for=condition=Ready pod/web pod/friend --timeout=120s >/dev/null
                target=[$(address web)]:8080
                echo "== baseline"; blocked friend $target
                echo "== policy"; allow_web; eventually reach friend $web
                echo "== nodes"; blocked friend [2001:db8:1::1]:10250
                echo "== admin"
                admin Admin first "priority: 0, ingress: [{action: Deny, from: $all}]"; blocked friend $target
                echo "== invalid"
                admin BaselineAdmin other '' | grep -o 'its name is default'
                admin Admin wide 'priority: 2, egress: [{action: Deny, to: [{networks: [x]}]}]' | grep -o 'type cidr'
                admin Admin first 'priority: 0, ingress: [{action: Allow, from: [{namespaces: {matchLabels: {/: a}}}]}]'
                event() {
                    k get events --field-selector reason=InvalidPolicy -o jsonpath='{.items[0].message}' | grep spec
                }
                eventually event
                echo "== deleted"
                k delete anp,banp,networkpolicies --all >/dev/null
                until_true eval '! nft list tables | grep policy' && eventually reach friend $target
                """#
        )
        KubectlScript.compare(
            output,
            [
                "baseline": "blocked", "policy": "web", "nodes": "blocked",
                "admin": "adminnetworkpolicy.policy.networking.k8s.io/first created\nblocked",
                "invalid": """
                its name is default
                type cidr
                adminnetworkpolicy.policy.networking.k8s.io/first configured
                spec.ingress[0] has an invalid or unsupported peer or port: it allows nothing
                """,
                "deleted": "web",
            ]
        )
    }

    @Test(.isolatedMachine, .long) func policiesHoldAcrossNodes() throws {
        let output = try IsolatedMachine.run(
            Self.functions + #"""
                $M up $F --nodes 2 --network-backend vxlan --sample > $D/up 2>&1 || { cat $D/up; exit; }
                k delete deploy/hello --now >/dev/null
                allow_web; allow_egress
                start web '"nodeName": "node-2"'; k expose pod web --port=8080 >/dev/null
                for name in friend stranger; do start $name '"nodeName": "node-1"'; done
                start near '"nodeName": "node-2"'
                k wait --for=condition=Ready pod/{web,friend,stranger,near} --timeout=120s >/dev/null
                echo "== tunnel"; $M node exec node-2 --data-dir $D/data -- ip -br link show type vxlan | wc -l
                echo "== ingress"
                eventually reach friend $web; for name in stranger near; do blocked $name $(address web):8080; done
                echo "== worker's DNS"; eventually reach web $web
                echo "== egress"
                eventually reach near $(address friend):8080
                policy out 'podSelector: {}, policyTypes: [Egress]'; blocked near $(address friend):8080
                echo "== rights"
                for request in 'watch networkpolicies' 'create networkpolicies' 'list secrets' 'list pods'; do
                    k auth can-i $request -A --as system:node:node-2 --as-group system:nodes | cut -d ' ' -f 1
                done
                """#
        )
        KubectlScript.compare(
            output,
            [
                "tunnel": "1", "ingress": "web\nblocked\nblocked", "worker's DNS": "web", "egress": "friend\nblocked",
                "rights": "yes\nno\nno\nno",
            ]
        )
    }
}
