internal import ClientSession
internal import Documents
internal import KubernetesClient
internal import Linux

/// Prints the differences between two versions of objects, with `diff` or the program in `KUBECTL_EXTERNAL_DIFF`.
struct ObjectComparison {
    /// The names of the two sides.
    var labels: [String]
    var showsManagedFields = false
    var showsSecrets = false

    /// Returns the program's exit status, which is 1 if there are differences.
    func run(_ versions: [Manifest.Versions]) throws -> Int32 {
        let words = (CurrentProcess.environment("KUBECTL_EXTERNAL_DIFF")?.nonEmpty ?? "diff -u -N").parts(" ")
        guard let program = words.first.flatMap(UserProgram.init) else {
            throw CommandError("\(words.first ?? "diff") is not on the PATH")
        }
        let directories = self.labels.map {
            "\(CurrentProcess.temporaryDirectory)/\($0)-\(UInt64.random(in: 0 ... .max))"
        }
        defer { for directory in directories { try? Files.removeTree(directory) } }
        for directory in directories { try Files.makeRestricted(directory) }
        for (object, sides) in versions {
            let resource = object.resource
            let parts =
                (resource.group.isEmpty ? [] : [resource.group]) + [
                    resource.version, resource.kind, object.namespace ?? "", object.name,
                ]
            let name = parts.joined(separator: ".").replacing("/", with: "_")
            let isMasked = resource.isSecret && !self.showsSecrets
            for (directory, side) in zip(directories, isMasked ? Self.masked(sides) : sides) {
                var printer = ObjectPrinter(format: .yaml)
                printer.showsManagedFields = self.showsManagedFields
                try Files.write(side == .null ? [] : Array(try printer.text(side).utf8), to: "\(directory)/\(name)")
            }
        }
        return try program.run(words.dropFirst() + directories)
    }

    /// Hides a Secret's values, also those in its last applied manifest, and shows only which of them differ.
    private static func masked(_ sides: [JSONValue]) -> [JSONValue] {
        zip(sides, zip(sides.reversed(), ["before", "after"])).map { side, opposite in
            var result = side
            for member in side.members("data") {
                let differs = opposite.0[at: "data", key: member.key] ?? member.value != member.value
                result[at: "data", key: member.key] = .string(differs ? "*** (\(opposite.1))" : "***")
            }
            result[at: "metadata.annotations", key: Manifest.lastAppliedKey]? = "***"
            return result
        }
    }
}
