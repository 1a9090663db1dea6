internal import ArgumentParser
internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Wire

extension CreateCommand {
    struct RuleOptions: ParsableArguments {
        @Option(help: "The verbs to allow, such as get,list.") var verb: [String] = []
        @Option(help: "The resources, as RESOURCE[.GROUP][/SUBRESOURCE].") var resource: [String] = []
        @Option(help: "The name of an object to limit the rule to; may be repeated.") var resourceName: [String] = []

        var verbs: [String] { self.verb.splitAtCommas.contains("*") ? ["*"] : self.verb.splitAtCommas.distinct }

        /// Returns a rule for each API group, and one for the paths.
        func rules(paths: [String] = [], _ session: Session) async throws -> [RBACV1.PolicyRule] {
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
            let names = self.resourceName.distinct
            let rules = groups.sorted { $0.key < $1.key }.map { group, types in
                RBACV1.PolicyRule(
                    verbs: self.verbs,
                    apiGroups: [group],
                    resources: types.distinct,
                    resourceNames: names
                )
            }
            return rules + (paths.isEmpty ? [] : [RBACV1.PolicyRule(verbs: self.verbs, nonResourceURLs: paths)])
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

        func generate(_ session: Session) async throws -> RBACV1.Role {
            .init(rules: try await self.rule.rules(session))
        }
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

        func generate(_ session: Session) async throws -> RBACV1.ClusterRole {
            guard let labels = try self.aggregationRule?.selectorLabels(of: "--aggregation-rule") else {
                return .init(rules: try await self.rule.rules(paths: self.nonResourceUrl.splitAtCommas, session))
            }
            guard (self.rule.verb + self.rule.resource + self.nonResourceUrl).isEmpty else {
                throw CommandError("a role with --aggregation-rule can have no rules of its own")
            }
            return .init(aggregationRule: .init(clusterRoleSelectors: [.init(matchLabels: labels)]))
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

        func generate(_ session: Session) throws -> RBACV1.RoleBinding {
            guard let name = self.role ?? self.clusterrole, self.role == nil || self.clusterrole == nil else {
                throw CommandError("exactly one of clusterrole or role must be specified")
            }
            let kind = self.role == nil ? "ClusterRole" : "Role"
            let role = RBACV1.RoleRef(apiGroup: Self.rbacGroup, kind: kind, name: name)
            return .init(subjects: try self.subjects(), roleRef: role)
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

        func generate(_ session: Session) throws -> RBACV1.ClusterRoleBinding {
            let role = RBACV1.RoleRef(apiGroup: Self.rbacGroup, kind: "ClusterRole", name: self.clusterrole)
            return .init(subjects: try self.subjects(), roleRef: role)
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

        func generate(_ session: Session) -> CoreV1.ServiceAccount { CoreV1.ServiceAccount() }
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
            var token = AuthenticationV1.TokenRequest()
            token.spec.audiences = self.audience
            token.spec.expirationSeconds = self.duration?.limit?.components.seconds
            if self.boundObjectKind ?? self.boundObjectName ?? self.boundObjectUid != nil {
                token.spec.boundObjectRef = .init(
                    kind: self.boundObjectKind ?? "",
                    apiVersion: "v1",
                    name: self.boundObjectName ?? "",
                    uid: self.boundObjectUid ?? ""
                )
            }
            let request = APIRequest(
                .create,
                CoreV1.ServiceAccount.resource,
                namespace: session.namespace,
                name: self.name,
                subresource: "token"
            )
            do {
                let answer = try await session.send(token.underlying.jsonValue, request)
                token = .init(viewing: answer)
                let end = Terminal.isTerminal(1) ? "\n" : ""
                session.terminal.write(
                    printer.format.isTable ? token.status.token + end : try printer.text(answer, keepsOrder: true)
                )
            } catch let error as StatusError {
                throw CommandError("failed to create token: \(error.message)")
            }
        }
    }
}
