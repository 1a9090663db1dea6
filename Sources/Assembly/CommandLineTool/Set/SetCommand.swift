internal import ArgumentParser
internal import Documents
internal import Glibc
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
            let images = try changes.pairs(of: "CONTAINER=IMAGE").members("")
            try await self.update(names, aspect: "image", session) { object in
                for image in images { try object.changeContainers(named: image.key) { $0[at: "image"] = image.value } }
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
                    for (kind, text) in [("requests", self.requests), ("limits", self.limits)] {
                        for amount in try text.parts(",").pairs(of: "--" + kind).members("") {
                            container[at: "resources." + kind, key: amount.key] = amount.value
                        }
                    }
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
            for place in change.added.indices {
                change.added[place][at: "name"] = .string(self.prefix + change.added[place].text("name"))
            }
            try await self.update(names, aspect: "env", session) { object in
                try object.changeContainers(named: self.containers) { container in
                    let variables = change.apply(to: container.list("env"))
                    container[at: "env"] = variables.isEmpty ? .none : .some(.array(variables))
                }
            }
        }

        private func references(to source: Manifest) throws -> [JSONValue] {
            guard let field = ["ConfigMap": "configMapKeyRef", "Secret": "secretKeyRef"][source.resource.kind] else {
                throw CommandError("unsupported resource specified in --from")
            }
            return source.json.members("data").map(\.key).filter {
                self.keys.isEmpty || self.keys.splitAtCommas.contains($0)
            }.map { key in
                let name = key.uppercased().replacing("-", with: "_").replacing(".", with: "_")
                return [
                    "name": .string(name), "valueFrom": [field: ["name": .string(source.name), "key": .string(key)]],
                ]
            }
        }

        private func lines(_ object: Manifest) throws -> [String] {
            var json = object.json
            var lines = [String]()
            try json.changeContainers(named: self.containers) { container in
                lines.append("# \(object.resource.kind) \(object.name), container \(container.text("name"))")
                lines += container.list("env").map { variable in
                    guard let source = variable.members("valueFrom").first else {
                        return "\(variable.text("name"))=\(variable.text("value"))"
                    }
                    let origin =
                        switch source.key {
                        case "fieldRef": "field path \(source.value.text("fieldPath"))"
                        case "resourceFieldRef": "resource field \(source.value.text("resource"))"
                        default:
                            "\(source.key.cut(at: "KeyRef").head.lowercased()) \(source.value.text("name")), "
                                + "key \(source.value.text("key"))"
                        }
                    return "# \(variable.text("name")) from \(origin)"
                }
            }
            return lines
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
                object[at: try object.podSpecPath() + ".serviceAccountName"] = JSONValue(text: self.arguments.last)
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
                object[at: "spec.selector"] = labels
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
                let present = object.list("subjects")
                object[at: "subjects"] = .array(present + added.filter { !present.contains($0) })
            }
        }
    }
}

extension SetCommand.Action {
    fileprivate func selection(_ names: [String]) -> ObjectSelection {
        ObjectSelection(arguments: names, files: self.files, selectors: self.selectors, isLocal: self.local)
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
    fileprivate func podSpecPath() throws -> String {
        guard
            let path = ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"].first(where: {
                self.has($0 + ".containers")
            })
        else {
            throw CommandError("a \(self.text("kind")) is not a pod, and has no pod template")
        }
        return path
    }

    /// Changes the containers and init containers whose names match a shell pattern. Throws if there is none.
    fileprivate mutating func changeContainers(named pattern: String, _ change: (inout JSONValue) throws -> Void) throws
    {
        var isFound = false
        for path in try [".containers", ".initContainers"].map({ try self.podSpecPath() + $0 }) where self.has(path) {
            var containers = self.list(path)
            for place in containers.indices where fnmatch(pattern, containers[place].text("name"), 0) == 0 {
                try change(&containers[place])
                isFound = true
            }
            self[at: path] = .array(containers)
        }
        guard isFound else { throw CommandError("unable to find container named \"\(pattern)\"") }
    }
}
