import Foundation
import TestSupport
import Testing

/// Clusters of `martlet up --nodes` that lose control planes, change their program and their keys, and are restored.
struct HighAvailabilityTests {
    private static let unharmed = "lost 0, stale 0, unwatched 0, watched twice 0"

    private static func run(_ script: String) throws -> [String: String] {
        let prelude = """
            pods() { k get pods -o jsonpath='{range .items[*]}{.metadata.uid} {..restartCount}{"\\n"}{end}'; }
            error() { "$@" 2>&1 | sed -nE 's/^Error: //p' | sed 's/[:;] .*//'; }
            prints() { local text=$1; shift; [ "$("$@")" = "$text" ]; }

            """
        return try IsolatedMachine.run(ShellScript.localCluster + prelude + script)
    }

    /// The store's leader, which holds the virtual IP, is killed. The long form kills, pauses and cuts off each control
    /// plane in turn.
    @Test(.isolatedMachine, .needs("/usr/bin/jq", "/usr/bin/etcdctl", "/usr/bin/pgrep"))
    func controlPlanesFailUnderLoad() throws {
        let variables =
            LongTests.areWanted ? ["faults": "kill pause cut", "victims": "node-1 node-2 node-3"] : ["faults": "kill"]
        let output = try Self.run(
            ShellScript.text("HighAvailability/control-planes-fail-under-load", variables: variables)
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
            "refused": "  - v1.36 to v1.38 skips a minor version: go through each in turn",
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
