internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl auth can-i | whoami`.
struct AuthCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "auth",
        abstract: "Ask who you are, and what you may do.",
        subcommands: [CanI.self, Whoami.self]
    )

    /// Creates a review, whose answer is in the status of the result.
    fileprivate static func create<Review: BuiltInObject>(_ review: Review, _ session: Session) async throws
        -> JSONValue
    {
        try await session.send(review.underlying.jsonValue, APIRequest(.create, Review.resource))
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
            var review = AuthorizationV1.SelfSubjectAccessReview(spec: try await self.attributes(session))
            review = .init(viewing: try await AuthCommand.create(review, session))
            let status = review.status
            let denial = ["no", status.reason, status.evaluationError].filter { !$0.isEmpty }.joined(separator: " - ")
            if !self.quiet { session.terminal.write(lines: [status.allowed ? "yes" : denial]) }
            guard status.allowed else { throw ExitCode.failure }
        }

        private func attributes(_ session: Session) async throws -> AuthorizationV1.SelfSubjectAccessReviewSpec {
            let verb = self.arguments[0]
            let target = self.arguments[1]
            guard !target.hasPrefix("/") else { return .init(nonResourceAttributes: .init(path: target, verb: verb)) }
            let (type, name) = target.cut(at: "/")
            let served = try await session.discover()
            let resource = try? served.resource(named: type)
            if let resource, !resource.isNamespaced, !self.allNamespaces {
                let group = resource.group.isEmpty ? "" : " in group '\(resource.group)'"
                session.terminal.writeError(
                    "Warning: resource '\(resource.plural)' is not namespace scoped\(group)\n\n"
                )
            } else if resource == nil, !["*", "users", "groups"].contains(type) {
                let (plural, group) = type.lowercased().cut(at: ".")
                let place = group?.nonEmpty.map { " in group '\($0)'" } ?? ""
                session.terminal.writeError("Warning: the server doesn't have a resource type '\(plural)'\(place)\n\n")
            }
            let attributes = AuthorizationV1.ResourceAttributes(
                namespace: self.allNamespaces ? "" : session.namespace,
                verb: verb,
                group: resource?.group ?? "",
                resource: resource?.plural ?? type,
                subresource: self.subresource,
                name: name ?? ""
            )
            return .init(resourceAttributes: attributes)
        }

        private func printRules(_ session: Session) async throws {
            var review = AuthorizationV1.SelfSubjectRulesReview(spec: .init(namespace: session.namespace))
            review = .init(viewing: try await AuthCommand.create(review, session))
            if review.status.incomplete {
                session.terminal.writeError("Warning: the list may be incomplete: \(review.status.evaluationError)\n")
            }
            // A PolicyRule has the fields of both sorts of rules.
            let found = review.status.resourceRules.map(\.underlying) + review.status.nonResourceRules.map(\.underlying)
            let rules = found.map { RBACV1.PolicyRule(viewing: $0.jsonValue) }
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
            let review = try await AuthCommand.create(AuthenticationV1.SelfSubjectReview(), session)
            guard printer.format.isTable else {
                return session.terminal.write(try printer.text(review, keepsOrder: true))
            }
            let user = AuthenticationV1.SelfSubjectReview(viewing: review).status.userInfo
            func list(_ items: [String]) -> String { "[\(items.joined(separator: " "))]" }
            var rows = [["Username", user.username], ["UID", user.uid]].filter { !$0[1].isEmpty }
            if !user.groups.isEmpty { rows.append(["Groups", list(user.groups)]) }
            rows += user.extra.sorted { $0.key < $1.key }.map { ["Extra: \($0.key)", list($0.value.items)] }
            session.terminal.write(TabWriter.table.format(rows: [["ATTRIBUTE", "VALUE"]] + rows))
        }
    }
}
