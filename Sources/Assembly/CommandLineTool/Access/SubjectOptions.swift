internal import ArgumentParser
internal import Documents

/// The subjects of a role binding, beside the users that `--user` names.
struct SubjectOptions: ParsableArguments {
    @Option(help: "A group to bind; may be repeated.") var group: [String] = []
    @Option(help: "A service account to bind, as NAMESPACE:NAME; may be repeated.") var serviceaccount: [String] = []
}

/// A command for which `--user` names a subject, and not the credentials to use.
protocol SubjectCommand: SessionCommand {
    var others: SubjectOptions { get }
}

extension SubjectCommand {
    var connection: GlobalOptions {
        var options = self.global
        options.user = []
        return options
    }

    /// Returns a reference to something of RBAC's API group.
    static func reference(_ kind: String, _ name: String) -> JSONValue {
        ["apiGroup": "rbac.authorization.k8s.io", "kind": .string(kind), "name": .string(name)]
    }

    func subjects() throws -> [JSONValue] {
        let accounts = try self.others.serviceaccount.map { text -> JSONValue in
            let parts = text.parts(":")
            guard parts.count == 2 else { throw CommandError("serviceaccount must be <namespace>:<name>") }
            return ["kind": "ServiceAccount", "namespace": .string(parts[0]), "name": .string(parts[1])]
        }
        return self.global.user.map { Self.reference("User", $0) }
            + self.others.group.map { Self.reference("Group", $0) } + accounts
    }
}
