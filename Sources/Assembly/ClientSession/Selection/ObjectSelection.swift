internal import Documents
package import KubernetesClient

/// The files that a command line names.
package protocol ManifestSource {
    /// True if it names none.
    var isEmpty: Bool { get }

    /// Reads the objects that match a label selector. The errors of invalid documents are appended to `failures`.
    /// - Parameter isLocal: if true, the server is not asked for its kinds, and the objects get no namespace.
    func manifests(_ session: Session, isLocal: Bool, selector: String, failures: inout [any Error]) async throws
        -> [Manifest]
}

/// The objects that a command is about: by type and name, by selectors, or as files list them.
package struct ObjectSelection {
    /// The request that reads one object, or a list of them.
    package struct Query {
        /// The type of the objects.
        package var resource: ServedResource
        /// The GET request.
        package var request: APIRequest
        /// The file that names the object; empty if none does.
        package var source: String

        /// Makes the query for any request.
        package init(resource: ServedResource, request: APIRequest, source: String = "") {
            self.resource = resource
            self.request = request
            self.source = source
        }
    }

    /// The criteria that choose objects without naming them.
    package struct Selectors {
        let labels: String
        let fields: String
        let all: Bool
        /// True to select from all namespaces.
        package let allNamespaces: Bool

        /// - Parameter all: true to select all objects of a type.
        package init(labels: String = "", fields: String = "", all: Bool = false, allNamespaces: Bool = false) {
            self.labels = labels
            self.fields = fields
            self.all = all
            self.allNamespaces = allNamespaces
        }
    }

    /// The types and names, as in `pod a b` or `deploy/web`.
    package var arguments: [String]
    /// The selectors, which are empty for a command that has none.
    package let selectors: Selectors
    private let files: (any ManifestSource)?
    private let listsByDefault: Bool
    private let isLocal: Bool

    /// - Parameters:
    ///   - listsByDefault: true if a type alone stands for all its objects.
    ///   - isLocal: true if the files' objects are taken as they are, without asking the server.
    package init(
        arguments: [String],
        files: (any ManifestSource)? = nil,
        selectors: Selectors = Selectors(),
        listsByDefault: Bool = false,
        isLocal: Bool = false
    ) {
        self.arguments = arguments
        self.files = files
        self.selectors = selectors
        self.listsByDefault = listsByDefault
        self.isLocal = isLocal
    }

    /// True if files name the objects.
    package var hasFiles: Bool { self.files?.isEmpty == false }

    /// Returns the requests in the order of the command line. Errors in files are appended to `failures`.
    package func queries(_ session: Session, failures: inout [any Error]) async throws -> [Query] {
        if let files = self.files, self.hasFiles {
            guard self.arguments.isEmpty else {
                throw CommandError(
                    "when paths, URLs, or stdin is provided as input, "
                        + "you may not specify a resource by arguments as well"
                )
            }
            guard self.selectors.fields.isEmpty else {
                throw CommandError("--field-selector does not apply to files")
            }
            let manifests = try await files.manifests(
                session,
                isLocal: false,
                selector: self.selectors.labels,
                failures: &failures
            )
            if manifests.contains(where: \.name.isEmpty) {
                failures.append(CommandError("resource name may not be empty"))
            }
            return manifests.filter { !$0.name.isEmpty }.map {
                Query(resource: $0.resource, request: $0.request(.get), source: $0.source)
            }
        }
        guard !self.arguments.isEmpty else {
            throw CommandError(
                "You must provide one or more resources by argument or filename.\nExample resource specifications "
                    + "include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'"
            )
        }
        let filters = [
            ("labelSelector", self.selectors.labels), ("fieldSelector", self.selectors.fields),
        ].filter { !$0.1.isEmpty }
        let selects = !filters.isEmpty || self.selectors.all
        guard filters.isEmpty || !self.selectors.all else {
            throw CommandError("cannot set --all and --selector at the same time")
        }
        return try ResourceReference.parse(self.arguments, in: try await session.discover()).flatMap { reference in
            let resource = reference.resource
            let namespace = resource.isNamespaced && !self.selectors.allNamespaces ? session.namespace : nil
            guard !reference.names.isEmpty else {
                guard selects || self.listsByDefault else {
                    throw CommandError("resource(s) were provided, but no name was specified")
                }
                var request = APIRequest(.list, resource.groupVersionResource, namespace: namespace)
                request.query = filters
                return [Query(resource: resource, request: request)]
            }
            guard !selects else { throw CommandError("name cannot be provided when a selector is specified") }
            guard namespace != nil || !resource.isNamespaced else {
                throw CommandError("a resource cannot be retrieved by name across all namespaces")
            }
            return reference.names.map {
                Query(
                    resource: resource,
                    request: APIRequest(.get, resource.groupVersionResource, namespace: namespace, name: $0)
                )
            }
        }
    }

    /// Reads the objects and runs `body` for each. Goes on after a failure, and throws all of them at the end.
    /// - Returns: the number of objects.
    @discardableResult
    package func forEach(_ session: Session, _ body: (Manifest) async throws -> Void) async throws -> Int {
        var failures = [any Error]()
        var objects = [Manifest]()
        if self.isLocal {
            guard let files = self.files, self.hasFiles, self.arguments.isEmpty else {
                throw CommandError("--local needs the objects from --filename")
            }
            objects = try await files.manifests(
                session,
                isLocal: true,
                selector: self.selectors.labels,
                failures: &failures
            )
        } else {
            for query in try await self.queries(session, failures: &failures) {
                await failures.collect { objects += try await session.objects(query) }
            }
        }
        for object in objects { await failures.collect { try await body(object) } }
        try failures.throwAll()
        return objects.count
    }

    /// Splits arguments into those that name objects, and the changes `KEY=VALUE` and `KEY-` that follow them.
    package static func split(_ arguments: [String]) -> (names: [String], changes: [String]) {
        let names = arguments.prefix { !$0.contains("=") && !$0.hasSuffix("-") }
        return (Array(names), Array(arguments.dropFirst(names.count)))
    }
}

extension Session {
    /// Reads the object or the list that a query asks for.
    package func objects(_ query: ObjectSelection.Query) async throws -> [Manifest] {
        do {
            return query.resource.objects(in: try await self.client.json(query.request)).map {
                Manifest(resource: query.resource, json: $0, source: query.source)
            }
        } catch {
            throw await self.blamingNamespace(error, query.request.namespace)
        }
    }

    /// Lists only the metadata of a resource's objects. The namespace counts only if the resource has any.
    package func metadata(of resource: ServedResource, namespace: String?) async throws -> [Manifest] {
        var request = APIRequest(
            .list,
            resource.groupVersionResource,
            namespace: resource.isNamespaced ? namespace : nil
        )
        request.accept = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json"
        return try await self.client.json(request).list("items").map {
            Manifest(resource: resource, json: ["metadata": $0["metadata"] ?? [:]])
        }
    }

    /// Says that a list is empty.
    package func sayNothingFound(inNamespace: Bool) {
        self.terminal.writeError("No resources found\(inNamespace ? " in \(self.namespace) namespace." : "")\n")
    }
}

extension ObjectSelection.Query {
    /// The query for one object.
    package init(_ resource: ServedResource, _ key: ObjectKey) {
        let request = APIRequest(.get, resource.groupVersionResource, namespace: key.namespace.nonEmpty, name: key.name)
        self.init(resource: resource, request: request)
    }
}
