internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl auth can-i | whoami`.
struct AuthCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "auth",
        abstract: "Ask who you are, and what you may do.",
        subcommands: [CanI.self, Whoami.self]
    )

    /// Creates a review, whose answer is in the status of the result.
    fileprivate static func review(_ kind: String, group: String, spec: JSONValue?, _ session: Session) async throws
        -> JSONValue
    {
        let resource = GroupVersionResource(group: group + ".k8s.io", version: "v1", resource: kind.lowercased() + "s")
        var review: JSONValue = ["apiVersion": .string(resource.group + "/v1"), "kind": .string(kind)]
        review[at: "spec"] = spec
        return try await session.send(review, APIRequest(.create, resource))
    }

    struct CanI: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "can-i",
            abstract: "Check a right. The exit status is 1 if you lack it."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "VERB, and TYPE, TYPE/NAME or a /PATH.") var arguments: [String] = []
        @Option(help: "A subresource, such as log or scale.") var subresource = ""
        @Flag(name: [.customShort("A"), .long], help: "Check the right for all namespaces.") var allNamespaces = false
        @Flag(name: .shortAndLong, help: "Print nothing.") var quiet = false
        @Flag(help: "List all your rights in the namespace.") var list = false
        @Flag(help: "Don't print the list's headers.") var noHeaders = false

        func run(_ session: Session) async throws {
            guard self.arguments.count == (self.list ? 0 : 2) else {
                throw CommandError.usage("give either a verb and a resource, or --list", of: "auth can-i")
            }
            guard !self.list else { return try await self.printRules(session) }
            let review = try await AuthCommand.review(
                "SelfSubjectAccessReview",
                group: "authorization",
                spec: self.attributes(session),
                session
            )
            let isAllowed = review[at: "status.allowed"] == true
            let denial = ["no", review.text("status.reason"), review.text("status.evaluationError")].filter {
                !$0.isEmpty
            }
            if !self.quiet { session.terminal.write(lines: [isAllowed ? "yes" : denial.joined(separator: " - ")]) }
            guard isAllowed else { throw ExitCode.failure }
        }

        private func attributes(_ session: Session) async throws -> JSONValue {
            let verb = JSONValue.string(self.arguments[0])
            let target = self.arguments[1]
            guard !target.hasPrefix("/") else {
                return ["nonResourceAttributes": ["verb": verb, "path": .string(target)]]
            }
            let (type, name) = target.cut(at: "/")
            let served = try await session.discover()
            let resource = try? served.resource(named: type)
            if let resource, !resource.isNamespaced, !self.allNamespaces {
                let group = resource.group.isEmpty ? "" : " in group '\(resource.group)'"
                session.terminal.writeError(
                    "Warning: resource '\(resource.plural)' is not namespace scoped\(group)\n\n"
                )
            } else if resource == nil, !["*", "users", "groups"].contains(type) {
                session.terminal.writeError("Warning: the server doesn't have a resource type '\(type)'\n\n")
            }
            return [
                "resourceAttributes": [
                    "verb": verb, "namespace": .string(self.allNamespaces ? "" : session.namespace),
                    "group": .string(resource?.group ?? ""),
                    "resource": .string(resource?.plural ?? type), "subresource": .string(self.subresource),
                    "name": .string(name ?? ""),
                ]
            ]
        }

        private func printRules(_ session: Session) async throws {
            let review = try await AuthCommand.review(
                "SelfSubjectRulesReview",
                group: "authorization",
                spec: ["namespace": .string(session.namespace)],
                session
            )
            if review[at: "status.incomplete"] == true {
                session.terminal.writeError(
                    "Warning: the list may be incomplete: \(review.text("status.evaluationError"))\n"
                )
            }
            let rules = try (review.list("status.resourceRules") + review.list("status.nonResourceRules")).map {
                try RBACV1.PolicyRule(json: $0.encoded)
            }
            session.terminal.write(
                TabWriter.table.format(
                    rows: (self.noHeaders ? [] : [AccessDescription.titles]) + AccessDescription.rows(rules)
                )
            )
        }
    }

    struct Whoami: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "Print the user and the groups that the server takes you for."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var printing: PrintOptions

        func run(_ session: Session) async throws {
            var printer = try self.printing.printer()
            let review = try await AuthCommand.review(
                "SelfSubjectReview",
                group: "authentication",
                spec: .none,
                session
            )
            guard printer.format.isTable else {
                return session.terminal.write(try printer.text(review, keepsOrder: true))
            }
            let user = review[at: "status.userInfo"] ?? .null
            let rows = ["Username", "UID", "Groups"].compactMap { title in
                user[title.lowercased()].map { [title, $0.plainText] }
            }
            let extras = user.members("extra").map { ["Extra: \($0.key)", $0.value.plainText] }
            session.terminal.write(TabWriter.table.format(rows: [["ATTRIBUTE", "VALUE"]] + rows + extras))
        }
    }
}
