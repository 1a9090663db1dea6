import Testing

/// The size of the targets in `Sources/Assembly`, and the direction of their dependencies.
struct AssemblyTests {
    private static let linesMax = 7000
    private static let files = SourceTree.sources.filter { $0.path.hasPrefix("Sources/Assembly/") }

    /// `CommandLineTool` is exempt, since it has all of kubectl's commands.
    @Test func targetsAreSmall() throws {
        let sizes = Dictionary(Self.files.map { ($0.target, $0.lines.count) }, uniquingKeysWith: +)
        try #require(sizes["Node", default: 0] > 1000)
        #expect(sizes.filter { $0.value > Self.linesMax && $0.key != "CommandLineTool" } == [:])
    }

    /// With a re-export, a file could use a target that its imports do not name.
    @Test func noTargetReexportsAnother() {
        let targets = Set(Self.files.map { Substring($0.target) })
        let found = Self.files.filter { file in
            file.lines.contains { $0.hasPrefix("@_exported") && !targets.isDisjoint(with: $0.split(separator: " ")) }
        }
        #expect(found.map(\.path) == [])
    }

    /// On a named cluster, these would act on the machine's own. A mention such as "a cluster of `martlet up`" names
    /// the command, and does not suggest it.
    @Test func messagesSuggestCommandsAsValues() {
        let command = /`martlet (status|check|logs|stop|reset|restore|backup|abandon|up( --detach)?`|volume list)/
        let found = Self.files.filter { $0.target != "MartletCommands" }.flatMap { file in
            file.code.filter { $0.text.contains("`martlet ") }.filter { line in
                line.text.replacing(/(of |for )`martlet up`/, with: "").contains(command)
            }.map { "\(file.path):\($0.number)" }
        }
        #expect(found == [], "use `SuggestedCommand`")
    }

    /// A node's code has no branch for `--nodes`. `CommandTarget` decides that for commands, and `NodePlacement` has
    /// the facts that differ for a node.
    @Test func onlySettingsAndLocalClustersAskWhetherNodesAreLocal() {
        let questions: Set<Substring> = ["localShape", "ownsMachine"]
        let asking = Self.files.filter { file in
            file.code.contains { line in
                line.text.contains(".localNodes.") || !questions.isDisjoint(with: SourceTree.words(in: line.text[...]))
            }
        }
        #expect(Set(asking.map(\.target)) == ["NodeConfiguration", "LocalClusters"])
    }

    @Test func theFoldersOfNodeNameOnlyTypesOfThoseBefore() throws {
        let folders = ["Operations", "Directories", "Backups", "Network", "Cluster", "Running", "Components"]
        #expect(try SourceTree.upwardReferences(in: "Sources/Assembly/Node", folders: folders) == [])
    }
}
