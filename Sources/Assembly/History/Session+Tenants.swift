internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

extension Session {
    /// Throws if an object's namespace has been made anew since a revision, and so may be another tenant's.
    func checkTenant(of object: Manifest, at revision: Int64) async throws {
        guard let name = object.namespace, let tenant = try await self.formerTenant(of: name, at: revision) else {
            return
        }
        let annotation = TerminalText.clean(TerminalText.quoted("\(LocalCSIDriver.tenantKey)=\(tenant)"))
        throw CommandError(
            "\(object.title) was in an earlier namespace \(name). If the present one has the same owners, "
                + "first run `\(ClientProgram.name) annotate --overwrite namespace \(name) \(annotation)`"
        )
    }

    /// Returns the first UID that a namespace had at a revision, if it has been made anew since. The present one may
    /// then be another tenant's. A namespace that `undo` has brought back counts as the same.
    ///
    /// It returns nil for a user who may not read namespaces, from whom the server hides the former one's past.
    package func formerTenant(of namespace: String, at revision: Int64) async throws -> String? {
        let query = ObjectSelection.Query(ServedResource(CoreV1.Namespace.self), ObjectKey(name: namespace))
        do {
            guard let past = try await self.find(query.at(revision).request),
                let present = try await self.find(query.request)
            else { return nil }
            let tenant = CoreV1.Namespace(viewing: past).firstUID
            return tenant == CoreV1.Namespace(viewing: present).firstUID ? nil : tenant
        } catch let error as StatusError where error.isForbidden {
            return nil
        }
    }
}
