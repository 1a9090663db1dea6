import Testing

/// A fresh `martlet up` as an auditor sees it. All points are looked at on one cluster.
@Suite(.isolatedMachine)
struct SecurityTests {
    /// What is wrong, by point.
    private static let findings = Result { () throws -> [String: String] in
        try IsolatedMachine.run(Self.prelude + Self.checks)
    }

    private static let checks = SecurityPoint.all.map { point in
        "echo \"== \(point.testDescription)\"; { \(point.check)\n} 2>&1; echo\n"
    }.joined()

    private static let prelude = ShellScript.text("Security/prelude")

    @Test(arguments: SecurityPoint.all) func holds(_ point: SecurityPoint) throws {
        #expect(try Self.findings.get()[point.testDescription] == "")
    }
}
