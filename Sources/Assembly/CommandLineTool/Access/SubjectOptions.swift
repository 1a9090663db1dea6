internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI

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

    static var rbacGroup: String { RBACV1.Role.resource.group }

    func subjects() throws -> [RBACV1.Subject] {
        let users = self.global.user.map { RBACV1.Subject(kind: "User", apiGroup: Self.rbacGroup, name: $0) }
        let groups = self.others.group.map { RBACV1.Subject(kind: "Group", apiGroup: Self.rbacGroup, name: $0) }
        let accounts = try self.others.serviceaccount.map { text in
            let parts = text.parts(":")
            guard parts.count == 2 else { throw CommandError("serviceaccount must be <namespace>:<name>") }
            return RBACV1.Subject(kind: "ServiceAccount", name: parts[1], namespace: parts[0])
        }
        return users + groups + accounts
    }
}
