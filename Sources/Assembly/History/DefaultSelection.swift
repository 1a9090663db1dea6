package import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// The objects that a command about the past means if it names none: all that no controller has made.
package struct DefaultSelection {
    /// The resources that follow from others, and change all the time.
    private static let derived: Set = [
        "events", "events.events.k8s.io", "endpoints", "leases.coordination.k8s.io", "ipaddresses.networking.k8s.io",
        "podcertificaterequests.certificates.k8s.io",
    ]

    private let session: Session
    private let types: [String]
    private var unread: [String] = []

    /// Fills a selection with all types; nil if it names some.
    package init?(_ selection: inout ObjectSelection, _ session: Session) async throws {
        guard selection.arguments.isEmpty, !selection.hasFiles else { return nil }
        let isClusterWide = selection.selectors.allNamespaces
        self.session = session
        self.types = try await session.discover().preferred
            .filter { $0.verbs.contains("watch") && ($0.isNamespaced || isClusterWide) }
            .map(\.groupResource.description).filter { !Self.derived.contains($0) }
        selection.arguments = [self.types.joined(separator: ",")]
    }

    /// False for an object that a controller has made.
    package func includes(_ object: Manifest) -> Bool { !object.isMadeByController }

    /// Notes a type that the user may not read, or that has no history. Returns false for any other error.
    package mutating func skip(_ query: ObjectSelection.Query, after error: any Error) -> Bool {
        guard let error = error as? StatusError, error.isForbidden || error.reason == .badRequest else { return false }
        self.unread.append(query.resource.plural)
        return true
    }

    /// Names the types that were skipped. Throws if all of them were.
    package func finish() throws {
        guard self.unread.count < self.types.count else {
            throw CommandError(
                "you may not read the past of any type here; check the namespace, "
                    + "or ask an administrator to bind the ClusterRole martlet:history"
            )
        }
        guard !self.unread.isEmpty else { return }
        self.session.terminal.writeError("Warning: could not read the past of \(self.unread.joined(separator: ", "))\n")
    }
}
