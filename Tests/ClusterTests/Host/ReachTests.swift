import Foundation
import Testing

/// Tries the tables of `Sources/Guide.docc/Security.md` on a cluster made by `martlet init`.
@Suite(.isolatedMachine)
struct ReachTests {
    /// The ports of the first table's servers.
    private static let servers = ["API": 6443, "kubelet": 10250, "store": 2379, "peers": 2380]

    /// `reach METHOD URL` prints for each column whether its credentials get past authentication and authorization.
    private static let prelude = ShellScript.text("Reach/prelude")

    @Test func nobodyReachesMoreThanThePageSays() throws {
        let root = URL(filePath: #filePath).appending(path: "../../../..").standardized
        let page = try String(contentsOf: root.appending(path: "Sources/Guide.docc/Security.md"), encoding: .utf8)
        let rows = page.split(separator: "\n").filter { $0.hasPrefix("| ") }.map { line in
            line.split(separator: "|").map { $0.trimmingCharacters(in: [" ", "`"]) }
        }
        var script = Self.prelude
        var expected = ["sockets": "", "files": ""]
        for row in rows {
            guard let port = Self.servers[row[0]] else { continue }
            let request = row[1].replacing("NODE", with: "$NODE").replacing(" ", with: " \"https://192.0.2.1:\(port)")
            script += "echo '== \(row[0]) \(row[1])'; reach \(request)\" | xargs\n"
            let answers = row.dropFirst(2).map { $0.hasPrefix("yes") ? "yes" : "no" }
            expected["\(row[0]) \(row[1])"] = answers.joined(separator: " ")
        }
        expected["ports"] = rows.map { $0[0] }.filter { Int($0) != nil || $0 == "random" }.sorted()
            .joined(separator: "\n")
        try #require(expected.count > 30)
        let output = try IsolatedMachine.run(script)
        for (name, text) in expected { #expect(output[name] == text, "\(name)") }
        let bindings = (output["bindings"] ?? "").split(separator: "\n")
        #expect(bindings.contains("martlet:node-proxier"), "\(output[""] ?? "")")
        #expect(bindings.filter { !$0.hasPrefix("kubeadm:") && !page.contains("`\($0)`") } == [])
    }
}
