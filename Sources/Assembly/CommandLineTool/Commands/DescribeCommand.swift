internal import ArgumentParser
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl describe TYPE [NAME | PREFIX]`.
struct DescribeCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "describe",
        abstract: "Show details of a specific resource or group of resources."
    )

    @OptionGroup var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @Option(name: [.customShort("l"), .long], help: "Selector (label query).") var selector = ""
    @Flag(name: [.customShort("A"), .long], help: "All namespaces.") var allNamespaces = false

    func run(_ session: Session) async throws {
        let served = try await session.discover()
        let describer = Describer(session: session, now: SystemWallClock().now())
        var failures: [any Error] = []
        var isFirst = true
        for (resource, request) in try self.requests(session, served: served, failures: &failures) {
            do {
                for object in try await self.objects(resource, request: request, in: session) {
                    if !isFirst { session.terminal.write("\n\n") }
                    isFirst = false
                    session.terminal.write(try await describer.describe(object, resource))
                }
            } catch {
                failures.append(error)
            }
        }
        if !failures.isEmpty { throw CommandFailures(failures) }
        guard isFirst else { return }
        let place = self.allNamespaces ? "" : " in \(session.namespace) namespace."
        session.terminal.writeError("No resources found\(place)\n")
    }

    private func requests(
        _ session: Session,
        served: ServedResources,
        failures: inout [any Error]
    ) throws -> [(ServedResource, APIRequest)] {
        if !self.files.isEmpty {
            return try self.files.requests(
                session,
                served: served,
                namespace: self.global.namespace,
                failures: &failures
            )
        }
        guard !self.targets.isEmpty else {
            session.terminal.writeError("You must specify the type of resource to describe.\n\n")
            throw CommandError.usage("Required resource not specified.", of: "describe")
        }
        return try ResourceReference.parse(self.targets, in: served).flatMap { reference in
            let resource = reference.resource
            let namespace = resource.isNamespaced && !self.allNamespaces ? session.namespace : nil
            if reference.names.isEmpty {
                return [(resource, APIRequest(.list, resource.groupVersionResource, namespace: namespace))]
            }
            guard !self.allNamespaces else {
                throw CommandError("a resource cannot be retrieved by name across all namespaces")
            }
            return reference.requests(namespace: namespace)
        }
    }

    /// Returns the named object or, if it does not exist, all objects whose names begin with the name.
    private func objects(
        _ resource: ServedResource,
        request: APIRequest,
        in session: Session
    ) async throws -> [JSONValue] {
        guard let name = request.name else {
            return try await self.list(resource, namespace: request.namespace, in: session)
        }
        do {
            return [try await session.client.json(request)]
        } catch let error as StatusError where error.isNotFound && self.files.isEmpty {
            let found = try await self.list(resource, namespace: request.namespace, in: session).filter { object in
                object["metadata"]?["name"]?.string?.hasPrefix(name) ?? false
            }
            guard !found.isEmpty else { throw error }
            return found
        }
    }

    private func list(
        _ resource: ServedResource,
        namespace: String?,
        in session: Session
    ) async throws -> [JSONValue] {
        var request = APIRequest(.list, resource.groupVersionResource, namespace: namespace)
        if !self.selector.isEmpty { request.query = [("labelSelector", self.selector)] }
        return resource.objects(in: try await session.client.json(request))
    }
}
