internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesClient
internal import Linux

/// The user's `kuberc` file: aliases, defaults of flags, and the credential plugins that may run (KEP-3104).
struct Preferences {
    private static let group = "kubectl.config.k8s.io"
    private static let keys: TextSet = [
        "apiVersion", "kind", "aliases", "defaults", "credentialPluginPolicy", "credentialPluginAllowlist",
    ]

    var document: JSONValue = [:]

    /// Reads the file in `KUBERC`, or else `~/.kube/kuberc` if there is one. Throws if it is not understood.
    static func load() throws -> Preferences {
        let chosen = CurrentProcess.environment("KUBERC")?.nonEmpty
        let path = chosen ?? (CurrentProcess.environment("HOME") ?? "") + "/.kube/kuberc"
        guard chosen != "off", CurrentProcess.environment("KUBECTL_KUBERC") != "false",
            chosen != nil || Files.exists(path)
        else { return Preferences() }
        func failure(_ text: String) -> CommandError { CommandError("\(path): \(text); correct it, or set KUBERC=off") }
        let documents: [JSONValue]
        do {
            documents = try YAMLReader.documents(Files.read(path)).filter { $0 != .null }
        } catch {
            throw failure("\(error)")
        }
        guard !documents.isEmpty else { return Preferences() }
        guard let document = documents.first(where: { $0.text("apiVersion") == "\(Self.group)/v1beta1" }) else {
            throw failure("its apiVersion is not \(Self.group)/v1beta1")
        }
        if let unknown = document.members("").first(where: { !Self.keys.contains($0.key) }) {
            throw failure("unknown field \"\(unknown.key)\"")
        }
        return Preferences(document: document)
    }

    /// Returns a command line with its alias expanded, or else with the defaults of its command.
    func invocation(_ arguments: [String]) throws -> Invocation {
        var result = Invocation(arguments)
        var entries = self.document.list("defaults").filter {
            !result.path.isEmpty && Invocation($0.text("command").parts(" ")).path == result.path
        }
        if result.path.isEmpty, let place = result.strangerIndex,
            let alias = self.document.list("aliases").first(where: { $0.text("name") == arguments[place] })
        {
            var words = arguments + alias.texts("appendArgs")
            words.replaceSubrange(place...place, with: alias.text("command").parts(" ") + alias.texts("prependArgs"))
            result = Invocation(words)
            entries = [alias]
        }
        for option in entries.flatMap({ $0.list("options") }) where !result.isUnknown {
            try result.setDefault(option["default"]?.plainText ?? "", of: option.text("name"))
        }
        return result
    }

    /// True if a kubeconfig may have this program run. A policy that is not understood allows none.
    func allows(plugin: UserProgram) -> Bool {
        let allowed = self.document.list("credentialPluginAllowlist").map { $0["command"]?.string ?? $0.text("name") }
        switch self.document["credentialPluginPolicy"]?.plainText ?? "" {
        case "", "AllowAll": return allowed.isEmpty
        case "Allowlist": return allowed.contains { UserProgram($0)?.path == plugin.path }
        default: return false
        }
    }
}
