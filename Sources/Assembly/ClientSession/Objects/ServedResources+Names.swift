internal import KubernetesAPI
package import KubernetesClient
internal import Synchronization

extension ServedResources {
    /// The built-in resources, which suffice for commands on pods and need no discovery request.
    package static let builtIn = ServedResources(resources: ResourceRegistry.builtIn.resources.map(ServedResource.init))

    /// Finds a resource as `first(named:)` does.
    /// - Throws: `CommandError` in kubectl's words.
    package func resource(named name: String) throws -> ServedResource {
        guard let found = self.first(named: name) else {
            let (type, group) = name.cut(at: ".")
            let place = group?.nonEmpty.map { " in group \"\($0)\"" } ?? ""
            throw CommandError("the server doesn't have a resource type \"\(type)\"\(place)")
        }
        return found
    }

    /// Returns the resources of a category such as `all`, each in one version, or else the one resource with the name.
    package func resources(named name: String) throws -> [ServedResource] {
        let members = self.preferred.filter { $0.categories.contains(name) }
        return members.isEmpty ? [try self.resource(named: name)] : members
    }
}

extension Session {
    /// The server's resources, once they are known. Copies of a session share them.
    final class Discovery: Sendable {
        fileprivate let served = Mutex<ServedResources?>(nil)
    }

    /// Returns the resources that the server serves. Only the first call asks it.
    package func discover() async throws -> ServedResources {
        if let known = self.discovery.served.withLock({ $0 }) { return known }
        let served = ServedResources(resources: try await self.client.discover())
        self.discovery.served.withLock { $0 = served }
        return served
    }

    /// Makes the next `discover()` of this copy ask the server again.
    package mutating func forgetResources() { self.discovery = Discovery() }
}
