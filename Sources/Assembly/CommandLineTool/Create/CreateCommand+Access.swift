internal import ArgumentParser
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

extension CreateCommand {
    struct RuleOptions: ParsableArguments {
        @Option(help: "The verbs to allow, such as get,list.") var verb: [String] = []
        @Option(help: "The resources, as RESOURCE[.GROUP][/SUBRESOURCE].") var resource: [String] = []
        @Option(help: "The name of an object to limit the rule to; may be repeated.") var resourceName: [String] = []

        var verbs: JSONValue {
            self.verb.splitAtCommas.contains("*") ? ["*"] : JSONValue(strings: self.verb.splitAtCommas.distinct)
        }

        /// Returns a rule for each API group, and one for the paths.
        func rules(paths: [String] = [], _ session: Session) async throws -> JSONValue {
            guard !self.verb.isEmpty else { throw CommandError("at least one verb must be specified") }
            guard !self.resource.isEmpty || !paths.isEmpty else {
                throw CommandError("at least one resource must be specified")
            }
            let served = try await session.discover()
            var groups = TextMap<[String]>()
            for text in self.resource.splitAtCommas {
                let (type, subresource) = text.cut(at: "/")
                let (name, group) = type.cut(at: ".")
                // RBAC has a few resources that the server does not list.
                let found =
                    ["*", "users", "groups", "uids", "userextras", "signers"].contains(name)
                    ? nil : try served.resource(named: type)
                groups[found?.group ?? group ?? "", default: []].append(
                    (found?.plural ?? name) + (subresource.map { "/" + $0 } ?? "")
                )
            }
            let rules = groups.sorted { $0.key < $1.key }.map { group, resources -> JSONValue in
                [
                    "verbs": self.verbs, "apiGroups": [.string(group)],
                    "resources": JSONValue(strings: resources.distinct),
                    "resourceNames": JSONValue(strings: self.resourceName.distinct),
                ]
            }
            return .array(
                rules + (paths.isEmpty ? [] : [["verbs": self.verbs, "nonResourceURLs": JSONValue(strings: paths)]])
            )
        }
    }

    struct Role: GeneratorCommand {
        static let configuration = CommandConfiguration(abstract: "Create a Role.")
        static let failure: String? = nil

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @OptionGroup var rule: RuleOptions

        func generate(_ session: Session) async throws -> JSONValue { ["rules": try await self.rule.rules(session)] }
    }

    struct ClusterRole: GeneratorCommand {
        static let configuration = CommandConfiguration(commandName: "clusterrole", abstract: "Create a ClusterRole.")
        static let failure: String? = nil

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @OptionGroup var rule: RuleOptions
        @Option(help: "The paths to allow, such as /metrics.") var nonResourceUrl: [String] = []
        @Option(help: "The labels of the ClusterRoles whose rules this one is to have.") var aggregationRule: String?

        func generate(_ session: Session) async throws -> JSONValue {
            guard let labels = try self.aggregationRule?.selectorLabels(of: "--aggregation-rule") else {
                return ["rules": try await self.rule.rules(paths: self.nonResourceUrl.splitAtCommas, session)]
            }
            guard (self.rule.verb + self.rule.resource + self.nonResourceUrl).isEmpty else {
                throw CommandError("a role with --aggregation-rule can have no rules of its own")
            }
            return ["aggregationRule": ["clusterRoleSelectors": [["matchLabels": labels]]]]
        }
    }

    struct RoleBinding: GeneratorCommand, SubjectCommand {
        static let configuration = CommandConfiguration(
            commandName: "rolebinding",
            abstract: "Grant a role in one namespace."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @OptionGroup var others: SubjectOptions
        @Option(help: "The Role to grant.") var role: String?
        @Option(help: "The ClusterRole to grant.") var clusterrole: String?

        func generate(_ session: Session) throws -> JSONValue {
            guard let name = self.role ?? self.clusterrole, self.role == nil || self.clusterrole == nil else {
                throw CommandError("exactly one of clusterrole or role must be specified")
            }
            return [
                "roleRef": Self.reference(self.role == nil ? "ClusterRole" : "Role", name),
                "subjects": .array(try self.subjects()),
            ]
        }
    }

    struct ClusterRoleBinding: GeneratorCommand, SubjectCommand {
        static let configuration = CommandConfiguration(
            commandName: "clusterrolebinding",
            abstract: "Grant a role in the whole cluster."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @OptionGroup var others: SubjectOptions
        @Option(help: "The ClusterRole to grant.") var clusterrole: String

        func generate(_ session: Session) throws -> JSONValue {
            ["roleRef": Self.reference("ClusterRole", self.clusterrole), "subjects": .array(try self.subjects())]
        }
    }

    struct ServiceAccount: GeneratorCommand {
        static let configuration = CommandConfiguration(
            commandName: "serviceaccount",
            abstract: "Create a service account.",
            aliases: ["sa"]
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions

        func generate(_ session: Session) -> JSONValue { [:] }
    }

    struct Token: SessionCommand {
        static let configuration = CommandConfiguration(abstract: "Print a new token of a service account.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var printing: PrintOptions
        @Argument(help: "The service account.") var name: String
        @Option(help: "An audience; by default the API server. May be repeated.") var audience: [String] = []
        @Option(help: "The lifetime to ask for; by default the server's.") var duration: DurationArgument?
        @Option(help: "Pod, Secret or Node, with whose deletion the token ends.") var boundObjectKind: String?
        @Option(help: "That object's name.") var boundObjectName: String?
        @Option(help: "That object's UID.") var boundObjectUid: String?

        func run(_ session: Session) async throws {
            guard self.duration?.value ?? .zero >= .zero else {
                throw CommandError("--duration must be greater than or equal to 0")
            }
            var printer = try self.printing.printer()
            var spec: JSONValue = ["audiences": JSONValue(strings: self.audience)]
            spec[at: "expirationSeconds"] = self.duration?.limit.map { .integer($0.components.seconds) }
            if self.boundObjectKind ?? self.boundObjectName ?? self.boundObjectUid != nil {
                spec[at: "boundObjectRef"] = [
                    "apiVersion": "v1", "kind": JSONValue(text: self.boundObjectKind),
                    "name": JSONValue(text: self.boundObjectName), "uid": JSONValue(text: self.boundObjectUid),
                ]
            }
            let request = APIRequest(
                .create,
                CoreV1.ServiceAccount.resource,
                namespace: session.namespace,
                name: self.name,
                subresource: "token"
            )
            do {
                let answer = try await session.send(
                    ["apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec],
                    request
                )
                let end = Terminal.isTerminal(1) ? "\n" : ""
                session.terminal.write(
                    printer.format.isTable
                        ? answer.text("status.token") + end : try printer.text(answer, keepsOrder: true)
                )
            } catch let error as StatusError {
                throw CommandError("failed to create token: \(error.message)")
            }
        }
    }
}
