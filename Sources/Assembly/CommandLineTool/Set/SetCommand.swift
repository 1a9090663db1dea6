internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import Glibc
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl set image | env | resources | serviceaccount | selector | subject`.
struct SetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change one aspect of objects, such as an image.",
        subcommands: [Env.self, Image.self, Resources.self, ServiceSelector.self, ServiceAccount.self, Subject.self]
    )

    protocol Action: ChangingCommand {
        var files: ManifestOptions { get }
        var selectors: SelectorOptions { get }
        var local: Bool { get }
    }

    struct Image: Action {
        static let configuration = CommandConfiguration(abstract: "Change the images of containers.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var files: ManifestOptions
        @OptionGroup var selectors: SelectorOptions
        @Flag(help: "Change the objects of the files, without a server.") var local = false
        @Argument(help: "TYPE NAME or TYPE/NAME, then CONTAINER=IMAGE; * stands for all containers.") var arguments:
            [String]

        func run(_ session: Session) async throws {
            let (names, changes) = ObjectSelection.split(self.arguments)
            guard !changes.isEmpty else { throw CommandError("at least one image update is required") }
            let images = try changes.pairs(of: "CONTAINER=IMAGE").sorted { $0.key < $1.key }
            try await self.update(names, aspect: "image", session) { object in
                for image in images { try object.changeContainers(named: image.key) { $0.image = image.value } }
            }
        }
    }

    struct Resources: Action {
        static let configuration = CommandConfiguration(abstract: "Change the requests and limits of containers.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var files: ManifestOptions
        @OptionGroup var selectors: SelectorOptions
        @Flag(help: "Change the objects of the files, without a server.") var local = false
        @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []
        @Option(name: .shortAndLong, help: "The containers' name, in which * stands for anything.") var containers = "*"
        @Option(help: "The requests, such as cpu=100m,memory=64Mi.") var requests = ""
        @Option(help: "The limits, in the same form.") var limits = ""

        func run(_ session: Session) async throws {
            guard !self.requests.isEmpty || !self.limits.isEmpty else {
                throw CommandError("give --requests, --limits or both")
            }
            try await self.update(self.targets, aspect: "resource requirements", session) { object in
                try object.changeContainers(named: self.containers) { container in
                    container.resources.requests.merge(try self.requests.amounts(of: "--requests")) { _, new in new }
                    container.resources.limits.merge(try self.limits.amounts(of: "--limits")) { _, new in new }
                }
            }
        }
    }

    struct Env: Action {
        static let configuration = CommandConfiguration(abstract: "Change or list the environment of containers.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var files: ManifestOptions
        @OptionGroup var selectors: SelectorOptions
        @Flag(help: "Change the objects of the files, without a server.") var local = false
        @Argument(help: "TYPE NAME or TYPE/NAME, then KEY=VALUE, or KEY- to remove it.") var arguments: [String] = []
        @Option(name: .shortAndLong, help: "The containers' name, in which * stands for anything.") var containers = "*"
        @Option(name: .shortAndLong, help: "A further KEY=VALUE.") var env: [String] = []
        @Option(help: "configmap/NAME or secret/NAME, whose entries become variables.") var from: String?
        @Option(help: "The entries to take from it; by default all.") var keys: [String] = []
        @Option(help: "A prefix for the names of the variables.") var prefix = ""
        @Flag(help: "Print the variables, and change nothing.") var list = false

        func run(_ session: Session) async throws {
            let (names, words) = ObjectSelection.split(self.arguments)
            guard !self.list else {
                try await self.selection(names).forEach(session) { session.terminal.write(lines: try self.lines($0)) }
                return
            }
            var change = try EnvironmentChange(self.env + words)
            if let from = self.from {
                try await ObjectSelection(arguments: [from]).forEach(session) {
                    change.added += try self.references(to: $0)
                }
            }
            for place in change.added.indices { change.added[place].name = self.prefix + change.added[place].name }
            try await self.update(names, aspect: "env", session) { object in
                try object.changeContainers(named: self.containers) { $0.env = change.apply(to: $0.env) }
            }
        }

        private func references(to source: Manifest) throws -> [CoreV1.EnvVar] {
            guard ["ConfigMap", "Secret"].contains(source.resource.kind) else {
                throw CommandError("unsupported resource specified in --from")
            }
            // In JSON, the data of a Secret is text, too.
            let keys = CoreV1.ConfigMap(viewing: source.json).data.keys.sorted()
            return keys.filter { self.keys.isEmpty || self.keys.splitAtCommas.contains($0) }.map { key in
                let name = key.uppercased().replacing("-", with: "_").replacing(".", with: "_")
                let origin: CoreV1.EnvVarSource =
                    source.resource.kind == "Secret"
                    ? .init(secretKeyRef: .init(name: source.name, key: key))
                    : .init(configMapKeyRef: .init(name: source.name, key: key))
                return CoreV1.EnvVar(name: name, valueFrom: origin)
            }
        }

        private func lines(_ object: Manifest) throws -> [String] {
            var json = object.json
            var lines = [String]()
            try json.changeContainers(named: self.containers) { container in
                lines.append("# \(object.resource.kind) \(object.name), container \(container.name)")
                lines += container.env.map { variable in
                    guard let source = variable.valueFrom else { return "\(variable.name)=\(variable.value)" }
                    return "# \(variable.name) from \(Self.origin(source))"
                }
            }
            return lines
        }

        private static func origin(_ source: CoreV1.EnvVarSource) -> String {
            if let field = source.fieldRef { return "field path \(field.fieldPath)" }
            if let field = source.resourceFieldRef { return "resource field \(field.resource)" }
            if let map = source.configMapKeyRef { return "configmap \(map.name), key \(map.key)" }
            if let secret = source.secretKeyRef { return "secret \(secret.name), key \(secret.key)" }
            return source.fileKeyRef.map { "file \($0.path), key \($0.key)" } ?? "an unknown source"
        }
    }

    struct ServiceAccount: Action {
        static let configuration = CommandConfiguration(
            commandName: "serviceaccount",
            abstract: "Change the service account of a workload's pods.",
            aliases: ["sa"]
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var files: ManifestOptions
        @OptionGroup var selectors: SelectorOptions
        @Flag(help: "Change the objects of the files, without a server.") var local = false
        @Argument(help: "TYPE NAME or TYPE/NAME, then the service account.") var arguments: [String]

        func run(_ session: Session) async throws {
            try await self.update(self.arguments.dropLast(), aspect: "serviceaccount", session) { object in
                try object.editPodSpec { $0.serviceAccountName = self.arguments.last ?? "" }
            }
        }
    }

    struct ServiceSelector: Action {
        static let configuration = CommandConfiguration(
            commandName: "selector",
            abstract: "Replace the selector of a Service."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var files: ManifestOptions
        @OptionGroup var selectors: SelectorOptions
        @Flag(help: "Change the objects of the files, without a server.") var local = false
        @Argument(help: "TYPE NAME or TYPE/NAME, then the labels: app=web,tier=front.") var arguments: [String]

        func run(_ session: Session) async throws {
            let labels = try (self.arguments.last ?? "").selectorLabels(of: "the selector")
            try await self.update(self.arguments.dropLast(), aspect: "selector", session) { object in
                guard object["kind"] == "Service" else {
                    throw CommandError("setting a selector is only supported for Services")
                }
                object.edit(as: CoreV1.Service.self) { $0.spec.selector = labels }
            }
        }
    }

    struct Subject: Action, SubjectCommand {
        static let configuration = CommandConfiguration(
            abstract: "Add users, groups or service accounts to a role binding."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var files: ManifestOptions
        @OptionGroup var selectors: SelectorOptions
        @Flag(help: "Change the objects of the files, without a server.") var local = false
        @OptionGroup var others: SubjectOptions
        @Argument(help: "TYPE NAME or TYPE/NAME") var targets: [String] = []

        func run(_ session: Session) async throws {
            let added = try self.subjects()
            guard !added.isEmpty else { throw CommandError("give a --user, a --group or a --serviceaccount") }
            try await self.update(self.targets, aspect: "subjects", session) { object in
                guard object.has("roleRef") else { throw CommandError("a \(object.text("kind")) has no subjects") }
                // A ClusterRoleBinding has the same fields.
                object.edit(as: RBACV1.RoleBinding.self) { binding in
                    let present = binding.subjects
                    binding.subjects += added.filter { !present.contains($0) }
                }
            }
        }
    }
}

extension SetCommand.Action {
    fileprivate func selection(_ names: [String]) -> ObjectSelection {
        ObjectSelection(arguments: names, files: self.files, selectors: self.selectors.values, isLocal: self.local)
    }

    /// Changes the objects, and reports those that differ afterwards.
    fileprivate func update(
        _ names: [String],
        aspect: String,
        _ session: Session,
        change: (inout JSONValue) throws -> Void
    ) async throws {
        var writer = try self.writer(session, manager: "kubectl-set", isLocal: self.local)
        try await self.selection(names).forEach(session) { object in
            let result = try await writer.change(object, change)
            if result.isChanged { try writer.report(result.object, aspect + " updated", isTyped: true) }
        }
    }
}

extension JSONValue {
    /// Changes the spec of a pod, or that in the pod template of any kind, also of a custom one.
    fileprivate mutating func editPodSpec(_ change: (inout CoreV1.PodSpec) throws -> Void) throws {
        let paths = ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"]
        guard let path = paths.first(where: { self.has($0 + ".containers") }) else {
            throw CommandError("a \(self.text("kind")) is not a pod, and has no pod template")
        }
        try self[at: path]?.edit(as: CoreV1.PodSpec.self, change)
    }

    /// Changes the containers and init containers whose names match a shell pattern. Throws if there is none.
    fileprivate mutating func changeContainers(named pattern: String, _ change: (inout CoreV1.Container) throws -> Void)
        throws
    {
        var isFound = false
        func visit(_ containers: inout [CoreV1.Container]) throws {
            for place in containers.indices where fnmatch(pattern, containers[place].name, 0) == 0 {
                try change(&containers[place])
                isFound = true
            }
        }
        try self.editPodSpec { spec in
            try visit(&spec.containers)
            try visit(&spec.initContainers)
        }
        guard isFound else { throw CommandError("unable to find container named \"\(pattern)\"") }
    }
}
