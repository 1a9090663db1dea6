import Foundation
import TestSupport
import Testing

/// Clusters that are restored, reset, run out of space and change their keys.
@Suite(.serialized, .isolatedMachine)
struct RecoveryTests {
    private static let functions = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .appending(path: "MultiNode/local-cluster.sh").path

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
                Error: /cut.age is damaged, or no backup: its encrypted content was changed or truncated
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
            #"""
            . \#(Self.functions)
            store=$D/data/nodes/node-1/store; mkdir -p $store; echo made > $D/data/.martlet
            mount -t tmpfs -o size=256m none $store
            $M up $F --nodes 3 --control-planes 3 > $D/up 2>&1 || { cat $D/up; exit; }
            other() { kubectl -s https://$(address_of node-2):6443 --request-timeout 4s "$@"; }
            servers() { [ "$(other get endpointslice kubernetes -o jsonpath='{..addresses[*]}')" = "$*" ]; }
            gave_up() { ! holds_vip node-1 && servers 172.30.0.12 172.30.0.13; }
            until_true servers 172.30.0.11 172.30.0.12 172.30.0.13
            echo "== full"; cat /dev/zero > $store/filler 2>/dev/null; until_true gave_up && echo gave up
            # The store goes on in the space that it has reserved, until that is used up too.
            head -c 700000 /dev/zero | tr '\0' x > $D/large
            stalls() {
                cat /dev/zero >> $store/filler; other create configmap c$RANDOM --from-file=$D/large
                grep -q 'no space left' $D/state/nodes/node-1/martlet.log
            }
            until_true stalls; gave_up && echo still
            until_true kubectl -s https://172.30.0.2:6443 create configmap by-vip && echo written
            echo "== room"; rm $store/filler; until_true servers 172.30.0.11 172.30.0.12 172.30.0.13 && echo back
            """#
        )
        KubectlScript.compare(output, ["full": "gave up\nstill\nwritten", "room": "back"])
    }

    /// The other nodes trust only keys that the backup does not have.
    @Test(.long) func nodesJoinAgainAfterARestoreOfFormerCAs() throws {
        let output = try IsolatedMachine.run(
            #"""
            . \#(Self.functions)
            $M up $F --nodes 3 --control-planes 2 > $D/up 2>&1 || { cat $D/up; exit; }
            own() { echo --state-dir $D/state/nodes/$1 --kubeconfig $D/data/nodes/$1/pki/admin.conf; }
            at node-1 backup $D/before.tar >/dev/null
            for subject in ca store-ca; do for _ in 1 2 3; do at node-1 certs rotate-$subject >/dev/null; done; done
            for name in node-2 node-3; do at $name stop $(own $name) >/dev/null; done
            echo "== restored"; at node-1 restore $D/before.tar --force | grep -o 'Warning: the backup has an older CA'
            echo "== no split"; at node-2 recover --force | grep -o 'node-1 runs with a certificate'
            join() { local name=$1 line=$2; shift 2; at $name ${line#martlet } --node-name $name $(own $name) "$@"; }
            worker=$(node exec node-1 -- $M token create --node-name node-3 --print-join-command \
                --kubeconfig $D/data/nodes/node-1/pki/admin.conf)
            echo "== refused"; join node-3 "$worker" | grep -o 'add --trust-new-ca'
            echo "== joined"
            join node-3 "$worker" --trust-new-ca > $D/join || cat $D/join
            join node-2 "$(at node-1 certs upload)" --trust-new-ca > $D/join || cat $D/join
            export KUBECONFIG=$D/data/nodes/node-2/pki/admin.conf
            for name in node-2 node-3; do
                eventually kubectl -s https://$(address_of node-2):6443 get --raw /api/v1/nodes/$name/proxy/healthz
            done
            ls $D/data/nodes/node-2/store.replaced-*/pki/encryption.yaml | wc -l
            """#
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
