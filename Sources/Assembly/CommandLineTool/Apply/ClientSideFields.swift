internal import APIRules
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Hands the fields that client-side apply owns to the manager of a server-side apply, which can then remove them.
struct ClientSideFields {
    private static let attemptsMax = 5

    let writer: ObjectWriter

    /// Returns true if there were such fields. A failure is only a warning, since the next apply tries again.
    func takeOver(_ object: Manifest) async -> Bool {
        guard Self.managers(of: object).contains(where: Self.isClientSide) else { return false }
        for attempt in 1...Self.attemptsMax {
            do {
                try await self.rewriteManagers(of: self.keepingAnnotation(of: object))
                return true
            } catch {
                guard attempt == Self.attemptsMax else { continue }
                let warning = "Warning: client-side apply still owns fields of \(object.title): \(error)\n"
                self.writer.session.terminal.writeError(warning)
            }
        }
        return false
    }

    /// Returns the current object. For the default manager, the last applied manifest first gets an owner of its own:
    /// the server keeps it up to date for a return to client-side apply.
    private func keepingAnnotation(of object: Manifest) async throws -> Manifest {
        guard self.writer.manager == "kubectl", let last = object.lastApplied else {
            return try await object.live(in: self.writer.session) ?? object
        }
        var annotationWriter = self.writer
        var part = JSONValue.null
        annotationWriter.manager = "kubectl-last-applied"
        for path in ["apiVersion", "kind", "metadata.name"] { part[at: path] = object.json[at: path] }
        part[at: "metadata.annotations", key: Manifest.lastAppliedKey] = .string(last)
        return try await annotationWriter.send(.patch(.apply), object, patch: part)
    }

    private func rewriteManagers(of object: Manifest) async throws {
        let former = Self.managers(of: object).filter(Self.isClientSide)
        let entries = Self.managers(of: object).filter { !Self.isClientSide($0) }.map { entry in
            guard entry.text("manager") == self.writer.manager, entry["operation"] == "Apply", !entry.has("subresource")
            else { return entry }
            return former.filter { $0["apiVersion"] == entry["apiVersion"] }.reduce(entry) {
                Patch.merge(["fieldsV1": $1["fieldsV1"] ?? [:]], into: $0)
            }
        }
        let metadata: JSONValue = [
            "managedFields": .array(entries), "resourceVersion": .string(object.metadata.resourceVersion),
        ]
        _ = try await self.writer.send(.patch(.merge), object, patch: ["metadata": metadata])
    }

    private static func managers(of object: Manifest) -> [JSONValue] { object.json.list("metadata.managedFields") }

    private static func isClientSide(_ entry: JSONValue) -> Bool {
        entry["operation"] == "Update"
            && entry[at: "fieldsV1.f:metadata.f:annotations", key: "f:" + Manifest.lastAppliedKey] != .none
    }
}
