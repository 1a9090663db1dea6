import Foundation
import TestSupport
import Testing

/// Clusters of `martlet up --nodes` that lose control planes, change their program and their keys, and are restored.
struct HighAvailabilityTests {
    private static let unharmed = "lost 0, stale 0, unwatched 0, watched twice 0"

    private static func run(_ script: String) throws -> [String: String] {
        let functions = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "local-cluster.sh").path
        let prelude = """
            . \(functions)
            pods() { k get pods -o jsonpath='{range .items[*]}{.metadata.uid} {..restartCount}{"\\n"}{end}'; }
            error() { "$@" 2>&1 | sed -nE 's/^Error: //p' | sed 's/[:;] .*//'; }
            prints() { local text=$1; shift; [ "$("$@")" = "$text" ]; }

            """
        return try IsolatedMachine.run(prelude + script)
    }

    /// The store's leader, which holds the virtual IP, is killed. The long form kills, pauses and cuts off each control
    /// plane in turn.
    @Test(.isolatedMachine, .needs("/usr/bin/jq", "/usr/bin/etcdctl", "/usr/bin/pgrep"))
    func controlPlanesFailUnderLoad() throws {
        let victims = LongTests.areWanted ? "node-1 node-2 node-3" : "$(eventually leader)"
        let output = try Self.run(
            #"""
            $M up $F --nodes 4 --control-planes 3 --sample > $D/up 2>&1 || { cat $D/up; exit; }
            echo "== members"; eventually members_at node-3
            echo "== faults"
            before=$(pods); SERVER=https://172.30.0.2:6443; begin_load
            # As the worker's own components ask: through its balancer.
            worker() {
                node exec node-4 -- kubectl --kubeconfig $D/data/nodes/node-4/pki/kubelet.conf --request-timeout 2s \
                    get node node-4 -o name
            }
            for fault in \#(LongTests.areWanted ? "kill pause cut" : "kill"); do
                for victim in \#(victims); do
                    fault_$fault $victim; writes_go_on
                    until_true worker || echo "the worker is cut off by $fault of $victim"
                    until_true node start $victim || echo "$victim is not back after $fault"
                    writes_go_on
                done
            done
            end_load
            echo "== pods"; diff <(echo "$before") <(pods) && echo same
            echo "== stopped"
            # A watch through the virtual IP ends cleanly, and holds nothing up.
            victim=$(eventually leader); api '?watch=1' -N > $D/watch & watch=$!; until_true test -s $D/watch
            at $victim stop >/dev/null; wait $watch; echo "watch $?"
            other=$(eventually leader); at $other upgrade plan | tail -n 1; until_true node start $victim
            echo "== left"
            error at node-1 recover
            at node-3 leave | tail -n 1; eventually members_at node-1
            at node-4 leave | tail -n 1; eventually kubectl get nodes -o name
            echo "== recovered"
            k create configmap last >/dev/null
            at node-2 stop >/dev/null
            at node-2 reset --state-dir $D/state/nodes/node-2 | grep -o 'may need it for their quorum'
            at node-1 recover | grep -E 'only member|the members|delete node'
            members_at node-1; eventually kubectl get configmap last -o name
            echo "== reset"
            $M reset $F | tail -n 1; ip -br link | cut -d ' ' -f 1 | sort | xargs; nft list tables; pgrep -c -f $D/data
            """#
        )
        let expected = [
            "members": "node-1 voter\nnode-2 voter\nnode-3 voter",
            "faults": Self.unharmed,
            "pods": "same",
            "stopped": """
            watch 0
              - the other control planes would have no quorum meanwhile: start those that are down first
            """,
            "left": """
            the store has a quorum, so nothing was changed
            Nothing of the cluster is left.
            node-1 voter
            node-2 voter
            Nothing of the cluster is left.
            node/node-1
            node/node-2
            """,
            "recovered": """
            may need it for their quorum
            node-1 becomes the store's only member. This loses:
              the members node-2, which must stay off until `martlet join` has added them anew
            To have their pods replaced now: kubectl delete node node-2
            node-1 voter
            configmap/last
            """,
            "reset": "Nothing of the cluster is left.\nlo up0@up1 up1@up0\n0",
        ]
        KubectlScript.compare(output, expected)
    }

    @Test(.isolatedMachine, .needs("/usr/bin/jq", "/usr/bin/etcdctl", "/usr/bin/pgrep"))
    func upgradesKeepPodsAndBackupsBringAllBack() throws {
        let output = try Self.run(ShellScript.text("HighAvailability/upgrades-keep-pods-and-backups-bring-all-back"))
        let expected = [
            "upgraded": "/new/martlet",
            "same": "This node runs that version already",
            "refused": "  - v1.32 to v1.34 skips a minor version: go through each in turn",
            "rolled back": "the upgrade was rolled back\n/data/before-upgrade/martlet",
            "load": Self.unharmed,
            "pods": "same",
            "damaged": "\"/pipe\" is neither a regular file nor a directory\n/cut.tar is damaged, or no backup",
            "restored": "Yg==\n410\nother other other Running Running Running",
        ]
        KubectlScript.compare(output, expected)
    }

    @Test(.isolatedMachine, .needs("/usr/bin/jq", "/usr/bin/etcdctl", "/usr/bin/pgrep"), .long)
    func keysAreRotatedOnAllNodes() throws {
        let output = try Self.run(ShellScript.text("HighAvailability/keys-are-rotated-on-all-nodes"))
        let expected = [
            "secrets": "1\n3 3\nYg==\nYg==\nYg==",
            "stages": "Stage 1 of 3\nStage 2 of 3\nStage 3 of 3",
            "store": "Stage 1 of 3\nStage 2 of 3\nStage 3 of 3\n3\nrefused",
            "rotated": "reached\nreached\nreached\nsame\n1",
        ]
        KubectlScript.compare(output, expected)
    }
}
