internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import FoundationEssentials
internal import KubernetesClient

/// The flags that every command takes.
struct GlobalOptions: ParsableArguments {
    @Option(help: "A kubeconfig to read instead of the usual ones.") var kubeconfig: String?
    @Option(help: "A context of the kubeconfig to use instead of the current one.") var context: String?
    @Option(name: .shortAndLong, help: "The namespace of this request.") var namespace: String?
    @Option(help: "A cluster of the kubeconfig to use instead of the context's.") var cluster: String?
    /// This is a list, since commands that make role bindings take it for their subjects.
    @Option(help: "A user of the kubeconfig to use instead of the context's; for role bindings, a subject.") var user:
        [String] = []
    @Option(name: .shortAndLong, help: "URL of the API server.") var server: String?
    @Option(help: "URL of an HTTP proxy through which the server is reached.") var proxyUrl: String?
    @Option(help: "Bearer token.") var token: String?
    @Option(help: "File with the CA certificates to trust (PEM).") var certificateAuthority: String?
    @Option(help: "File with the client certificate (PEM).") var clientCertificate: String?
    @Option(help: "File with the client certificate's key (PEM).") var clientKey: String?
    @Option(help: "Name to expect in the server's certificate.") var tlsServerName: String?
    @Flag(inversion: .prefixedNo, help: "Trust any server. Others can then read and change the traffic.")
    var insecureSkipTlsVerify: Bool?
    @Option(name: .customLong("as"), help: "User to impersonate.") var asUser: String?
    @Option(help: "Group to impersonate; may be repeated.") var asGroup: [String] = []
    @Option(help: "UID to impersonate.") var asUid: String?
    @Option(help: "Extra KEY=VALUE of the user to impersonate; may be repeated.") var asUserExtra: [String] = []
    @Option(help: "Time limit for each request, such as 5s; 0 for none.") var requestTimeout = "1m"
    @Option(name: [.customShort("v"), .customLong("v")], help: "Log level; from 6 on, each request is logged.")
    var verbosity = 0
}

extension GlobalOptions {
    /// The start of a suggested command, which must reach the same cluster. Standard input cannot be read again,
    /// and the password of a proxy must not be printed.
    var program: [String] {
        let flags = [
            ("kubeconfig", self.kubeconfig == "/dev/stdin" ? nil : self.kubeconfig), ("context", self.context),
            ("cluster", self.cluster), ("user", self.user.last), ("server", self.server),
            ("proxy-url", self.proxyUrl?.contains("@") == true ? nil : self.proxyUrl),
        ]
        return [ClientProgram.name] + flags.compactMap { name, value in value.map { "--\(name)=\($0)" } }
    }

    /// Sets what these flags say about a cluster in its kubeconfig entry, and removes what would contradict it.
    func override(cluster: inout JSONValue) {
        let texts = [
            ("server", self.server), ("proxy-url", self.proxyUrl?.nonEmpty), ("tls-server-name", self.tlsServerName),
        ]
        for case (let key, let text?) in texts { cluster[at: key] = .string(text) }
        if self.certificateAuthority != nil || self.insecureSkipTlsVerify != nil {
            cluster[at: "insecure-skip-tls-verify"] = nil
        }
        Self.set(file: self.certificateAuthority, as: "certificate-authority", in: &cluster)
        guard self.insecureSkipTlsVerify == true else { return }
        cluster[at: "insecure-skip-tls-verify"] = true
        for key in ["certificate-authority", "certificate-authority-data"] { cluster[at: key] = nil }
    }

    /// Sets the credentials that these flags name in a user's kubeconfig entry.
    func override(user: inout JSONValue) {
        if let token = self.token { user[at: "token"] = token.nonEmpty.map(JSONValue.string) }
        Self.set(file: self.clientCertificate, as: "client-certificate", in: &user)
        Self.set(file: self.clientKey, as: "client-key", in: &user)
    }

    private static func set(file path: String?, as key: String, in entry: inout JSONValue) {
        guard let path else { return }
        entry[at: key] = path.nonEmpty.map { .string(URL(filePath: $0).path) }
        entry[at: key + "-data"] = nil
    }
}
