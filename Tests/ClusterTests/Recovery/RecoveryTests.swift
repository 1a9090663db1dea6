import Foundation
import TestSupport
import Testing

/// Clusters that are restored, reset, run out of space and change their keys.
@Suite(.serialized, .isolatedMachine)
struct RecoveryTests {
    private static let database = ShellScript.text("Recovery/database")

    @Test func rowsOutliveRestoresAndAReset() throws {
        let reset = "martlet reset --delete-volumes --data-dir /data --state-dir /state"
        KubectlScript.compare(
            try IsolatedMachine.run(Self.database),
            [
                "leftovers": ".martlet-partial-busy",
                "warned": """
                Warning: the volume V has paths of 4000 bytes or more, which were left out
                Error: /key exists and is no backup: choose another name
                2
                Error: the backup has --cluster-domain cluster.local, not other.test: leave the flag out. \
                Nothing was changed
                """,
                "in place": """
                This stops first with its pods, and takes all objects back to the backup.
                The former store and its keys are kept in /data/store.replaced-TIME.
                one two three
                identity log node-flags pki snapshots state
                """,
                "refused": """
                Error: /whole.age is encrypted: name its key with --key-file
                Error: /cut.age is damaged, or no backup: its encrypted content was changed or truncated. \
                Use another copy or an earlier backup
                one two three
                """,
                "with volumes": """
                The former data of the volumes are kept in /data/volumes/.replaced-TIME.
                one two
                one two three
                """,
                "reset": """
                /data/volumes stays, because it holds data. To delete them: \(reset)
                volumes
                one two
                Nothing of the cluster is left.
                """,
                "elsewhere": """
                Error: the backup's volumes are bound to the node first, and the node third could not use them: \
                give --node-name first. Nothing was changed
                This machine takes the backup's node name first, to which its volumes are bound.
                one two
                node/first
                """,
                "own disk": "The former store and its keys are kept in /data/store/replaced-TIME.\none two",
            ]
        )
    }

    @Test func aFullDiskGivesUpTheVirtualIPAndTheService() throws {
        let output = try IsolatedMachine.run(
            ShellScript.localCluster + ShellScript.text("Recovery/a-full-disk-gives-up-the-virtual-ip-and-the-service")
        )
        KubectlScript.compare(output, ["full": "gave up\nstill\nwritten", "room": "back"])
    }

    /// The other nodes trust only keys that the backup does not have.
    @Test(.long) func nodesJoinAgainAfterARestoreOfFormerCAs() throws {
        let output = try IsolatedMachine.run(
            ShellScript.localCluster + ShellScript.text("Recovery/nodes-join-again-after-a-restore-of-former-cas")
        )
        let expected = [
            "restored": "Warning: the backup has an older CA", "no split": "node-1 runs with a certificate",
            "refused": "add --trust-new-ca", "joined": "ok\nok\n1",
        ]
        KubectlScript.compare(output, expected)
    }

    @Test func anInterruptedStageIsFinishedAndTheAccountKeyIsReplaced() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("Recovery/an-interrupted-stage-is-finished-and-the-account-key-is-replaced")
        )
        let expected = [
            "interrupted": "Stage 1 of 3\nStage 2 of 3",
            "tokens": "Stage 1 of 3\nStage 2 of 3\n200\n200\nStage 3 of 3\n401\n200",
        ]
        KubectlScript.compare(output, expected)
    }
}
