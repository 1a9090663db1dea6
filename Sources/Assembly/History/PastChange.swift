package import ClientSession
internal import Core
package import Documents
internal import KubernetesAPI
package import KubernetesClient

/// One write of an object, as the API server's history has it.
package struct PastChange: Sendable {
    /// The endings of the names of kube-controller-manager's service accounts.
    private static let controllers = ["-controller", "-binder", "-autoscaler", "-collector", "-publisher"]

    let resource: ServedResource
    /// The server's record, with `revision`, `time`, `user`, `type`, `object`, `previous` and `undoes`.
    package let json: JSONValue

    /// Wraps one of the `changes` in the server's answer.
    package init(resource: ServedResource, json: JSONValue) {
        self.resource = resource
        self.json = json
    }

    /// The store's revision of the write.
    package var revision: Int64 { self.json["revision"]?.integer ?? 0 }
    /// The time of the write, in seconds since the epoch; nil if a crash has lost it.
    package var time: Int64? { self.json.time("time") }
    /// The user who wrote; nil if that is not known.
    package var user: String? { self.json["user"]?.string }
    /// For an undo, the first revision that it takes back.
    var undone: Int64? { self.json["undoes"]?.integer }
    /// The object after the write; nil for a deletion.
    package var object: Manifest? { self.manifest("object") }
    /// The object before the write; nil for a creation.
    package var previous: Manifest? { self.manifest("previous") }
    /// The object after the write, or before a deletion.
    package var subject: Manifest { self.object ?? self.previous ?? Manifest(resource: self.resource, json: [:]) }

    /// False if the write has changed only the status, or metadata that the cluster keeps itself.
    package var isEssential: Bool { self.object?.essence != self.previous?.essence }

    /// True for the request to delete an object that has finalizers or a grace period. A controller completes that.
    package var beginsDeletion: Bool { self.object?.isBeingDeleted == true && self.previous?.isBeingDeleted == false }

    /// True for the write with which an object was deleted, at once or only later.
    package var isDeletion: Bool { self.beginsDeletion || self.object == nil && self.previous?.isBeingDeleted == false }

    /// True for the writes that a history shows by default.
    package var isNotable: Bool {
        guard !self.beginsDeletion, !self.isEssential else { return true }
        guard self.user?.hasPrefix("system:") == false else { return false }
        let before = self.previous?.metadata
        let after = self.object?.metadata
        return before?.finalizers != after?.finalizers || before?.ownerReferences != after?.ownerReferences
    }

    /// True for a change by one of Kubernetes' own controllers, and for any while the object was being deleted.
    package var isReaction: Bool {
        guard self.verb == "changed" else { return false }
        // An impersonation is recorded as "ada as bob".
        let user = self.user?.parts(" as ").last ?? ""
        return self.previous?.isBeingDeleted == true
            || ["system:node:", "system:kube-", "system:apiserver"].contains(where: user.hasPrefix)
            || (user.hasPrefix("system:serviceaccount:kube-system:")
                && Self.controllers.contains(where: user.hasSuffix))
    }

    /// The kind of the write, such as "created".
    package var verb: String {
        if self.beginsDeletion { return "marked for deletion" }
        return self.object == nil ? "deleted" : self.previous == nil ? "created" : "changed"
    }

    /// The field manager of the write, such as `helm`: that of the only entry that the write has added or renewed.
    package var manager: String? {
        guard self.undone == nil else { return Undo.manager }
        let before = Set(self.previous?.metadata.managedFields.map(Self.stamp) ?? [])
        let entries = self.object?.metadata.managedFields ?? []
        var renewed = entries.filter { !before.contains(Self.stamp($0)) }
        // A manager that writes twice within a second leaves its entry as it is.
        if renewed.isEmpty { renewed = entries.filter { $0.subresource.isEmpty && $0.time?.seconds == self.time } }
        return renewed.count == 1 ? renewed[0].manager.nonEmpty : nil
    }

    /// "revision 4711 by ada", for messages.
    package var origin: String {
        "revision \(self.revision)" + (self.user.map { " by \(TerminalText.clean($0))" } ?? "")
    }

    private static func stamp(_ entry: MetaV1.ManagedFieldsEntry) -> [String] {
        [entry.manager, entry.operation.rawValue, entry.subresource, "\(entry.time?.seconds ?? 0)"]
    }

    private func manifest(_ member: String) -> Manifest? {
        self.json.has(member) ? Manifest(resource: self.resource, json: self.json[member] ?? .null) : nil
    }
}

extension Session {
    /// Returns the newest changes that a filter accepts, with the oldest first.
    /// - Parameters:
    ///   - since: the revision after which to look; by default all that the history has.
    ///   - until: the last revision to look at.
    package func changes(
        _ query: ObjectSelection.Query,
        since: Int64 = 0,
        until: Int64 = .max,
        count: Int,
        where isWanted: (PastChange) -> Bool
    ) async throws -> [PastChange] {
        var found = [PastChange]()
        var until = until
        while true {
            var request = query.request
            request.query += [
                ("history", "true"), ("sinceRevision", "\(since)"), ("untilRevision", "\(until)"), ("limit", "100"),
            ]
            let page = try await self.client.json(request)
            guard let changes = page["changes"]?.array?.map({ PastChange(resource: query.resource, json: $0) }) else {
                throw CommandError("\(query.resource.plural) have no history, because they are not kept in the store")
            }
            found = changes.filter(isWanted) + found
            guard found.count < count, page["more"] == true, let next = page["nextUntilRevision"]?.integer, next < until
            else { return Array(found.suffix(count)) }
            until = next
        }
    }

    /// Returns the objects of a list of which the history has dropped a version between two revisions, both included.
    func droppedObjects(_ query: ObjectSelection.Query, since: Int64, until: Int64) async throws -> [ObjectKey] {
        var request = query.request
        // With a selector, the server names none.
        request.query = [
            ("history", "true"), ("sinceRevision", "\(since)"), ("untilRevision", "\(until)"), ("limit", "1"),
        ]
        let names = try await self.client.json(request)["dropped"]?.array ?? []
        return names.compactMap { $0.string?.parts("/") }.map {
            ObjectKey(namespace: $0.dropLast().first ?? "", name: $0.last ?? "")
        }
    }
}
