internal import ArgumentParser
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl get TYPE [NAME] [-o wide|yaml|json|name] [-w] [-l SELECTOR] [-A]`.
struct GetCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Display one or many resources."
    )

    @OptionGroup var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @Option(name: [.short, .long], help: "Output format: wide, yaml, json or name.") var output: String?
    @Option(name: [.customShort("l"), .long], help: "Selector (label query).") var selector = ""
    @Option(name: .long, help: "Selector (field query).") var fieldSelector = ""
    @Flag(name: [.customShort("A"), .long], help: "List across all namespaces.") var allNamespaces = false
    @Flag(name: [.short, .long], inversion: .prefixedNo, help: "After listing, watch for changes.")
    var watch = false
    @Flag(name: .long, help: "Show all labels as the last column.") var showLabels = false
    @Flag(name: .long, help: "Show the kind of each object.") var showKind = false
    @Flag(name: .long, help: "Keep managedFields when printing objects in JSON or YAML.") var showManagedFields = false
    @Flag(name: .long, help: "Don't print headers.") var noHeaders = false
    @Flag(name: .long, help: "Return no error when an object is absent.") var ignoreNotFound = false

    func run(_ session: Session) async throws {
        let format = try OutputFormat(self.output)
        let served = try await session.discover()
        var failures: [any Error] = []
        let requests = try self.requests(session, served: served, failures: &failures)
        guard !self.watch || requests.count == 1 else {
            throw CommandError("you may only specify a single resource type")
        }
        var answers: [(ServedResource, JSONValue)] = []
        for (resource, request) in requests {
            do {
                answers.append((resource, try await session.client.json(Self.shown(request, format))))
            } catch let error as StatusError where error.isNotFound && self.ignoreNotFound {
                continue
            } catch {
                failures.append(self.worded(error, resource: resource, request: request))
            }
        }
        var printer = ObjectPrinter(format: format)
        printer.showsHeaders = !self.noHeaders
        printer.showsKind = self.showKind || Set(requests.map(\.0)).count > 1
        printer.showsNamespace = self.allNamespaces
        printer.showsLabels = self.showLabels
        printer.showsManagedFields = self.showManagedFields
        if !answers.isEmpty {
            self.print(
                answers,
                isList: requests.count != 1 || requests.first?.1.name == nil,
                printer: &printer,
                in: session
            )
        }
        if !failures.isEmpty { throw CommandFailures(failures) }
        if self.watch, let (resource, request) = requests.first, let (_, answer) = answers.first {
            let version = answer["metadata"]?["resourceVersion"]?.string ?? ""
            try await self.follow(resource, request: request, from: version, printer: &printer, in: session)
        }
    }

    /// The API requests to send, in command line order.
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
            session.terminal.writeError("You must specify the type of resource to get.\n\n")
            throw CommandError.usage("Required resource not specified.", of: "get")
        }
        return try ResourceReference.parse(self.targets, in: served).flatMap { reference in
            let resource = reference.resource
            let namespace = resource.isNamespaced && !self.allNamespaces ? session.namespace : nil
            guard !reference.names.isEmpty else {
                var request = APIRequest(.list, resource.groupVersionResource, namespace: namespace)
                request.query = self.selection
                return [(resource, request)]
            }
            guard !self.allNamespaces else {
                throw CommandError("a resource cannot be retrieved by name across all namespaces")
            }
            guard self.selection.isEmpty else {
                throw CommandError("name cannot be provided when a selector is specified")
            }
            return reference.requests(namespace: namespace)
        }
    }

    private var selection: [(name: String, value: String)] {
        [("labelSelector", self.selector), ("fieldSelector", self.fieldSelector)].filter { !$0.1.isEmpty }
    }

    private static func shown(_ request: APIRequest, _ format: OutputFormat) -> APIRequest {
        var request = request
        if case .table = format { request.accept = ObjectTable.accepted }
        return request
    }

    /// Adds the resource and selectors to the message of a list request's BadRequest error.
    private func worded(_ error: any Error, resource: ServedResource, request: APIRequest) -> any Error {
        guard var refusal = error as? StatusError, request.verb == .list, refusal.reason == .badRequest else {
            return error
        }
        let what = "\"\(resource.group)/\(resource.version), Resource=\(resource.plural)\""
        let selectors = "match label selector \"\(self.selector)\", field selector \"\(self.fieldSelector)\""
        refusal.status.message =
            self.selection.isEmpty
            ? "Unable to list \(what): \(refusal.message)"
            : "Unable to find \(what) that \(selectors): \(refusal.message)"
        return refusal
    }

    private func print(
        _ answers: [(ServedResource, JSONValue)],
        isList: Bool,
        printer: inout ObjectPrinter,
        in session: Session
    ) {
        switch printer.format {
        case .json, .yaml:
            let objects = answers.flatMap { resource, answer in resource.objects(in: answer) }
            session.terminal.write(printer.text(objects, isList: isList))
        case .name:
            for (resource, answer) in answers {
                for object in resource.objects(in: answer) { self.printName(object, resource: resource, in: session) }
            }
        case .table:
            let now = SystemWallClock().now()
            var tables: [(ServedResource, ObjectTable)] = []
            for (resource, answer) in answers {
                let table = ObjectTable(answer, now: now)
                if let last = tables.last, last.0 == resource {
                    tables[tables.count - 1].1.rows += table.rows
                } else if !table.rows.isEmpty {
                    tables.append((resource, table))
                }
            }
            for (index, (resource, table)) in tables.enumerated() {
                if index > 0 { session.terminal.write("\n") }
                // Each table has its own column widths.
                var own = printer
                session.terminal.write(own.text(table, of: resource))
                own.showsHeaders = false
                if tables.count == 1 { printer = own }
            }
            if tables.isEmpty, !self.watch { self.sayNothingFound(answers.map(\.0), session) }
        }
    }

    private func printName(_ object: JSONValue, resource: ServedResource, in session: Session) {
        session.terminal.write("\(resource.objectPrefix)/\(object["metadata"]?["name"]?.string ?? "")\n")
    }

    private func sayNothingFound(_ resources: [ServedResource], _ session: Session) {
        guard !self.ignoreNotFound else { return }
        let isInNamespace = !self.allNamespaces && resources.contains(where: \.isNamespaced)
        let place = isInNamespace ? " in \(session.namespace) namespace." : ""
        session.terminal.writeError("No resources found\(place)\n")
    }

    /// Prints each change; begins again from a fresh list when the server no longer has the history.
    private func follow(
        _ resource: ServedResource,
        request: APIRequest,
        from resourceVersion: String,
        printer: inout ObjectPrinter,
        in session: Session
    ) async throws {
        let scope = InformerScope(
            resource.groupVersionResource,
            namespace: request.namespace,
            labelSelector: self.selector,
            fieldSelector: request.name.map { "metadata.name=\($0)" } ?? self.fieldSelector
        )
        let accept = Self.shown(request, printer.format).accept
        let feed = ObjectFeed(eventsOf: scope, accept: accept, client: session.client) { $0 }
        var columns: [ObjectTable.Column] = []
        try await feed.wait(from: resourceVersion, clock: SystemWallClock()) { change in
            switch change {
            case .replace: break
            case .upsert(let object), .remove(let object):
                switch printer.format {
                case .json, .yaml: session.terminal.write(printer.text([object], isList: false))
                case .name: self.printName(object, resource: resource, in: session)
                case .table:
                    var table = ObjectTable(object, now: SystemWallClock().now())
                    if !table.columns.isEmpty { columns = table.columns }
                    table.columns = columns
                    session.terminal.write(printer.text(table, of: resource))
                    printer.showsHeaders = false
                }
            }
            return false
        }
    }
}
