import Foundation
import TestSupport
import Testing

/// The examples in `Sources/Examples`, as `make example` runs them.
@Suite(.serialized)
struct ExampleTests {
    private static let folder = URL(filePath: #filePath).appending(path: "../../../Sources/Examples").standardized.path

    /// The texts that each example must print.
    private static let quick = [
        "Adapter": ["till_sales_total 42", "till_refunds_total 3"],
        "Ambassador": ["stored by store-0", "read from store-1\nblue"],
        "ScatterGather": ["house martin\npurple martin\nsand martin\n3 of 3", "house martin\nsand martin\n2 of 3"],
        "Sidecar": ["order 1\n", "order 2\n", "order 3\n"],
        "WatchPods": ["hello Running"],
        "WorkQueue": (1...9).map { "\($0) squared is \($0 * $0)\n" },
    ]
    /// The same for those that build an image or wait for the autoscaler.
    private static let slow = [
        "LeaderElection": ["has taken over"],
        "Shop": [#"[{"product": "tea"}]"#, "no such product", "\norders connects", "\nweb is blocked"],
        "WebsiteOperator": ["Hello from Swift"],
    ]

    /// Runs examples side by side on one cluster, once for each of the arguments.
    private static func run(_ examples: [String: [String]], arguments: String = "''") throws {
        let output = try IsolatedMachine.run(
            """
            timeout 100 $M up $F --detach --sample >/dev/null
            export MARTLET=$M MARTLET_FLAGS="--data-dir $D/data"
            names='\(examples.keys.sorted().joined(separator: " "))'
            run() { for flag in \(arguments); do '\(Self.folder)'/$1/run.sh $flag || return; done; echo succeeded; }
            for name in $names; do run $name < /dev/null &> $D/$name.log & done; wait
            for name in $names; do echo "== $name"; cat $D/$name.log; done
            """
        )
        for (name, texts) in examples {
            let printed = output[name] ?? "\(output)"
            #expect(printed.hasSuffix("succeeded") && texts.allSatisfy { printed.contains($0) }, "\(name):\n\(printed)")
        }
    }

    @Test(.isolatedMachine) func theQuickExamplesRun() throws { try Self.run(Self.quick) }

    @Test(.isolatedMachine, .long) func allExamplesRunTwiceAndAreRemoved() throws {
        try Self.run(Self.quick.merging(Self.slow, uniquingKeysWith: +), arguments: "'' '' --remove")
    }

    @Test func everyExampleIsTestedAndInTheGuide() throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: Self.folder).filter { !$0.contains(".") }
        let guide = try String(contentsOfFile: "\(Self.folder)/../Guide.docc/Examples.md", encoding: .utf8)
        #expect(Set(names) == Set(Self.quick.keys).union(Self.slow.keys))
        #expect(names.filter { !guide.contains("`\($0)`") } == [])
    }
}
