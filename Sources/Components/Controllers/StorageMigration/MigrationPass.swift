internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// One pass over the objects of a running migration, a page at a time.
///
/// Each object gets a patch that changes nothing, for which the API server writes it only if it would now store it
/// differently. The patches are sent as inquiries, because their answers decide whether the migration fails.
struct MigrationPass: Sendable {
    private static let pageSize = 250
    /// The most bytes of an error in a condition, whose message has a limit.
    private static let errorBytesMax = 4096

    let migration: StorageMigrationV1.StorageVersionMigration
    let resource: GroupVersionResource
    let now: Instant

    /// - Parameter token: the continue token of the page to start at.
    func start(at token: String? = nil) -> Reconciliation {
        var request = APIRequest(.list, self.resource)
        request.accept = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
        request.query = [(name: "limit", value: "\(Self.pageSize)")]
        if let token { request.query.append((name: "continue", value: token)) }
        return Reconciliation(asking: [request]) { answers in
            do {
                return self.rewrite(try answers[0].get())
            } catch let error as StatusError where error.reason == .expired {
                // The rest may come from a newer list, because whatever was written since then needs no migration.
                return self.start(at: error.status.metadata.continue.nonEmpty)
            } catch {
                return self.stop(for: error)
            }
        }
    }

    private func rewrite(_ page: JSONValue) -> Reconciliation {
        guard !self.migration.status.resourceVersion.isEmpty else {
            var migration = self.migration
            migration.status.resourceVersion = page["metadata"]?["resourceVersion"]?.string ?? ""
            return Reconciliation([.updateStatus(migration)])
        }
        let next = page["metadata"]?["continue"]?.string?.nonEmpty
        return Reconciliation(asking: (page["items"]?.array ?? []).compactMap(self.patch)) { answers in
            for case .failure(let error) in answers {
                // Somebody else has written or deleted the object.
                if let reason = (error as? StatusError)?.reason, reason == .conflict || reason == .notFound { continue }
                return self.stop(for: error)
            }
            guard next == nil else { return self.start(at: next) }
            let reason = "StorageVersionMigrationSucceeded"
            let end = self.migration.setting(.succeeded, reason: reason, message: "Migration completed", now: self.now)
            return Reconciliation([end])
        }
    }

    /// Returns nil for an object that has been written since the migration began.
    private func patch(_ object: JSONValue) -> APIRequest? {
        let metadata = object["metadata"]
        let version = metadata?["resourceVersion"]?.string ?? ""
        if let written = UInt64(version), let began = UInt64(self.migration.status.resourceVersion), written > began {
            return nil
        }
        let namespace = metadata?["namespace"]?.string
        let name = metadata?["name"]?.string
        var request = APIRequest(.patch(.merge), self.resource, namespace: namespace, name: name)
        request.accept = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
        request.setBody(json: ["metadata": ["resourceVersion": .string(version)]])
        return request
    }

    /// A rejection ends the migration. After any other error the pass is repeated.
    private func stop(for error: any Error) -> Reconciliation {
        guard let statusError = error as? StatusError, statusError.code < 500, ![401, 429].contains(statusError.code)
        else {
            return Reconciliation(failure: "\(error)")
        }
        let cause = String(decoding: statusError.message.utf8.prefix(Self.errorBytesMax), as: UTF8.self)
        return self.migration.failing("migration encountered unhandled error: \(cause)", now: self.now)
    }
}
