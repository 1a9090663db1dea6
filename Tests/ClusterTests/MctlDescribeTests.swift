import Foundation
import Testing

/// `mctl describe` beside kubectl's.
struct MctlDescribeTests {
    @Test(.isolatedMachine) func kindsWithAFormOfTheirOwnLookAlike() throws {
        let kinds = try #require(Bundle.module.url(forResource: "described", withExtension: "yaml")).path
        let output = try IsolatedMachine.run(
            """
            timeout 100 $M up $F --detach
            until_true k get serviceaccount default
            until_true k apply --server-side -f \(kinds)
            k apply --server-side --force-conflicts --subresource status -f \(kinds)
            compare() { diff <(k describe $1) <($MCTL describe $1 2>&1); }
            objects=$(k get -f \(kinds) -o name)
            echo "== count"; wc -w <<< "$objects"
            # A controller may write between the two looks.
            echo "== differences"; for object in $objects; do eventually compare $object; done
            echo "== port"; timeout 120 $MCTL proxy --port 99999 2>&1
            """
        )
        #expect(output["count"] == "20", "\(output[""] ?? "")")
        #expect(output["differences"] == "")
        #expect(output["port"] == "error: listen tcp: address 99999: invalid port")
    }
}
