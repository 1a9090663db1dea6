import Foundation
import Testing

/// `mctl describe` beside kubectl's.
struct MctlDescribeTests {
    @Test(.isolatedMachine) func kindsWithAFormOfTheirOwnLookAlike() throws {
        let kinds = try #require(Bundle.module.url(forResource: "described", withExtension: "yaml")).path
        let output = try IsolatedMachine.run(
            ShellScript.text("MctlDescribe/kinds", variables: ["manifests": kinds])
        )
        #expect(output["count"] == "20", "\(output[""] ?? "")")
        #expect(output["differences"] == "")
        #expect(output["port"] == "error: listen tcp: address 99999: invalid port")
    }
}
