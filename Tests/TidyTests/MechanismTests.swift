import Testing

/// Rules that keep one mechanism for each purpose, and one plain step on each line.
struct MechanismTests {
    /// Paths such as `"status.phase"` in `mctl`, where a typing mistake reads as empty. The number may only fall.
    private static let stringPathsMax = 131

    /// Returns the places of the lines of code that pass a test.
    private static func places(in files: [SourceTree.File], where isFound: (String) -> Bool) -> [String] {
        files.flatMap { file in file.code.filter { isFound($0.text) }.map { "\(file.path):\($0.number)" } }
    }

    /// True for `let (a, b) = (1, 2)` and `(a, b) = (1, 2)`. A swap needs the tuples, and has `swap`.
    private static func assignsTuple(_ line: String) -> Bool {
        line.contains(") = (") && line.contains(/^\s*(let |var )?\([^()]*,[^()]*\) = \(.*,.*\)$/)
    }

    @Test func valuesAreAssignedOneByOne() {
        #expect(Self.assignsTuple("    var (writer, failures) = (Writer(), 0)"))
        #expect(!Self.assignsTuple("    let (status, output) = try run()"))
        #expect(Self.places(in: SourceTree.sources, where: Self.assignsTuple) == [])
    }

    @Test func onlyCommandsParseArguments() {
        let importing = SourceTree.sources.filter { $0.lines.contains { $0.hasSuffix("import ArgumentParser") } }
        let libraries = Set(importing.map(\.target)).subtracting(ModuleMap.layers.last ?? [])
        #expect(libraries == ["MartletCommands", "Benchmarks", "CommandLineTool"])
    }

    @Test func commandsStopLocalNodesWithTheirHost() {
        let commands = SourceTree.sources.filter { ["MartletCommands", "Hosting"].contains($0.target) }
        let found = Self.places(in: commands) { $0.contains("ClusterTeardown(") }
        #expect(found == [], "use `ClusterOptions.teardown`")
    }

    @Test func aTimeoutIsCalledATimeout() {
        let retired = SourceTree.sources.filter { $0.lines.contains { $0.contains("atience") } }
        #expect(retired.map(\.path) == [])
    }

    @Test func hashesAndBackoffsComeFromCore() {
        let others = SourceTree.sources.filter { $0.target != "Core" }
        let primes = ["16777619", "0x01000193", "1099511628211", "0x100000001b3", "0x00000100000001b3"]
        let hashes = Self.places(in: others) { line in
            guard line.contains("&*") else { return false }
            return primes.contains(where: line.replacing("_", with: "").lowercased().contains)
        }
        #expect(hashes == [], "use `FNV1a`")
        let doublings = Self.places(in: others) { $0.contains("= min(") && $0.contains(" * 2,") }
        #expect(doublings == [], "use `Backoff`")
    }

    @Test func protobufFieldsAreAddressedByName() {
        // A regex would take minutes for all lines, so it sees only those with one of its hints.
        func places(in files: [SourceTree.File], hints: [String], _ regex: some RegexComponent) -> [String] {
            Self.places(in: files) { line in hints.contains { line.contains($0) } && line.contains(regex) }
        }
        let all = SourceTree.sources
        let readers = all.filter { $0.lines.contains { $0.contains(".next(in: ") } }
        let found = [
            places(in: all, hints: ["message[", "object[", "underlying"], /(message|object|underlying)(\[|\.has\()\d/),
            places(in: all, hints: ["[1]"], /MetaV1\.ObjectMeta.*\[1\]/),
            places(in: all, hints: ["appendField(", "field(number"], /(appendField\(|field\(number: )\d/),
            places(in: all, hints: ["<< 3 | 2"], /\d << 3/),
            places(in: readers, hints: [" == ", "case 0x"], /\.(number|tag) == \d|case 0x/),
        ].flatMap { $0 }
        #expect(found == [], "use a property of the generated type, `ObjectMetadata` or `FieldNumber`")
    }

    @Test func luaIsInFilesThatALinterReads() {
        #expect(Self.places(in: SourceTree.sources) { $0.contains("core.register_") } == [])
    }

    @Test func theClientReadsFieldsThroughTypes() {
        let lines = SourceTree.sources.filter { ModuleMap.client.contains($0.target) }.flatMap(\.code).map(\.text)
        let calls = ["text", "texts", "list", "has", "time", "members", "labels"].map { ".\($0)(\"" } + ["[at: \""]
        let count = lines.filter { $0.contains("\"") }.reduce(0) { count, line in
            count + calls.reduce(0) { $0 + line.ranges(of: $1).count - line.ranges(of: $1 + "\"").count }
        }
        #expect(count == Self.stringPathsMax, "decode the generated type instead")
    }

    /// The preflight checks, the firewall, the status and the reset ask components, and do not name them.
    @Test func noCommandNamesAComponent() {
        let lines = SourceTree.sources.filter { $0.path.hasPrefix("Sources/Assembly/Node/Components/") }.flatMap(
            \.lines
        )
        let components = lines.compactMap { $0.prefixMatch(of: /extension (\w+): NodeComponent/)?.1 }
        #expect(components.contains("IngressSection"))
        // Kubernetes' own components also run alone, so their sections have other users.
        let standalone: Set<Substring> = ["APIServerSection", "ControllersSection", "KubeletSection", "StoreSection"]
        let names = Set(components).subtracting(standalone)
        let above = SourceTree.sources.filter { file in
            file.path.hasPrefix("Sources/Assembly/") && !["NodeConfiguration", "Node"].contains(file.target)
        }
        #expect(Self.places(in: above) { !names.isDisjoint(with: SourceTree.words(in: $0[...])) } == [])
    }
}
