package import KubernetesAPI
internal import Wire

/// The conflicts of a server-side apply: fields that it would change but that other managers own.
package struct FieldConflicts: Error, Hashable, Sendable {
    package struct Conflict: Hashable, Sendable {
        package var manager: FieldManagerKey
        package var path: [FieldPathElement]

        /// The path as messages have it: `.spec.replicas`.
        var field: String { self.path.map(\.description).joined() }
    }

    /// The conflicts, sorted by manager and then by path.
    package private(set) var list: [Conflict]

    /// - Parameter fields: the conflicting fields of each manager; at least one path.
    init(_ fields: [FieldManagerKey: FieldSet]) {
        self.list = fields.sorted { $0.key.text < $1.key.text }.flatMap { manager, fields in
            fields.paths.map { Conflict(manager: manager, path: $0) }
        }
    }

    /// All conflicting fields, whoever owns them.
    var fields: FieldSet { FieldSet(paths: self.list.map(\.path)) }

    /// Returns the conflicts, except for those on `fields`.
    func subtracting(_ fields: FieldSet) -> FieldConflicts {
        var rest = self
        rest.list.removeAll { fields.contains($0.path) }
        return rest
    }

    private var message: String {
        if self.list.count == 1, let only = self.list.first {
            return "Apply failed with 1 conflict: conflict with \(only.manager.conflictName): \(only.field)"
        }
        var lines: [String] = []
        var last: FieldManagerKey?
        for conflict in self.list {
            if conflict.manager != last { lines.append("conflicts with \(conflict.manager.conflictName):") }
            last = conflict.manager
            lines.append("- \(conflict.field)")
        }
        return "Apply failed with \(self.list.count) conflicts: " + lines.joined(separator: "\n")
    }

    /// The conflict error in Kubernetes' wording, with one cause per conflict.
    package var statusError: StatusError {
        StatusError(
            .conflict,
            self.message,
            details: MetaV1.StatusDetails {
                $0.causes = self.list.map { conflict in
                    MetaV1.StatusCause {
                        $0.reason = .fieldManagerConflict
                        $0.message = "conflict with \(conflict.manager.conflictName)"
                        $0.field = conflict.field
                    }
                }
            }
        )
    }
}

extension FieldManagerKey {
    /// The manager as conflicts name it: `"kubelet" with subresource "status" using v1`.
    fileprivate var conflictName: String {
        var name = GoSyntax.quoted(self.manager)
        if !self.subresource.isEmpty { name += " with subresource \(GoSyntax.quoted(self.subresource))" }
        if self.operation == .update { name += " using \(self.apiVersion)" }
        return name
    }
}
