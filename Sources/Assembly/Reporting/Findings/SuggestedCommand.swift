internal import KubernetesAPI
internal import Settings

/// A `martlet` command that a message or a finding suggests. Its words depend on the cluster that it is for: on a named
/// one, `martlet stop` is `martlet stop --cluster dev`, and `martlet reset` is `martlet cluster delete dev`.
///
/// A message has one as `"run \(command: .stop())"`. Arguments in capitals are for the user to fill in.
package enum SuggestedCommand: Hashable, Sendable {
    case up(Start? = nil)
    case stop(Stop? = nil)
    case reset
    case status
    case check
    case logs(String? = nil)
    case supportBundle
    case abandon
    case unsetConfig(key: String)

    case backup(volumes: Bool = false)
    case verifyBackup
    case restore(backup: String = "BACKUP", keyFile: String? = nil)
    case recover
    case upgrade(allNodes: Bool = false)

    case createToken(nodeName: String? = nil)
    case uploadCertificates
    case renewCertificates
    case listCertificates
    case rotateSecrets

    case addNode
    case startNode(String)
    case removeNode(String)
    case enterNode(String)

    case listImages
    case importImage
    case listVolumes
    case recoverVolume(claim: String, copy: String)
    case eraseVolume(copy: String)

    /// The variants of `stop`, by their flags.
    package enum Stop: String, Sendable {
        case all, shutdown
    }

    /// The variants of `up`.
    package enum Start: Hashable, Sendable {
        case detach, forceNewCluster, verbose, manageFirewall, newAddress, oneNode
        case publish(nodePort: Int)
    }

    /// The words after `martlet`, for the machine's own cluster in its default directory.
    package var arguments: [String] {
        switch self {
        case .up(let flag): ["up"] + (flag?.arguments ?? [])
        case .stop(let flag): ["stop"] + (flag.map { ["--\($0.rawValue)"] } ?? [])
        case .reset: ["reset"]
        case .status: ["status"]
        case .check: ["check"]
        case .logs(let component): ["logs"] + [component].compactMap(\.self)
        case .supportBundle: ["support-bundle"]
        case .abandon: ["abandon"]
        case .unsetConfig(let key): ["config", "unset", key]
        case .backup(let volumes): ["backup", "DIRECTORY"] + (volumes ? ["--volumes"] : [])
        case .verifyBackup: ["backup", "verify", "BACKUP"]
        case .restore(let backup, let keyFile): ["restore", backup] + (keyFile.map { ["--key-file", $0] } ?? [])
        case .recover: ["recover"]
        case .upgrade(let allNodes): ["upgrade", "apply"] + (allNodes ? ["--all-nodes"] : [])
        case .createToken(let name):
            ["token", "create"] + (name.map { ["--node-name", $0] } ?? []) + ["--print-join-command"]
        case .uploadCertificates: ["certs", "upload"]
        case .renewCertificates: ["certs", "renew"]
        case .listCertificates: ["certs", "check-expiration"]
        case .rotateSecrets: ["secrets", "rotate"]
        case .addNode: ["node", "add"]
        case .startNode(let name): ["node", "start", name]
        case .removeNode(let name): ["node", "remove", name]
        case .enterNode(let name): ["node", "exec", name]
        case .listImages: ["image", "list"]
        case .importImage: ["image", "import", "ARCHIVE"]
        case .listVolumes: ["volume", "list"]
        case .recoverVolume(let claim, let copy): ["volume", "revive", claim, "--copy", copy]
        case .eraseVolume(let copy): ["volume", "erase", "--copy", copy]
        }
    }

    /// Returns the command as a shell reads it.
    /// - Parameters:
    ///   - dataDirectory: the node's data directory, unless it is the default. Such a command is to be run where that
    ///     directory is, as on a local node, and so it names no cluster.
    ///   - cluster: the name of the cluster; nil for the machine's own.
    package func line(in dataDirectory: String? = nil, for cluster: String? = ChosenCluster.name) -> String {
        let arguments = dataDirectory.map { self.arguments + ["--data-dir", $0] } ?? self.arguments(for: cluster)
        return (["martlet"] + arguments.map(Self.quoted)).joined(separator: " ")
    }

    /// Returns the words after `martlet` that have this effect on a named cluster, or on the machine's own for nil.
    package func arguments(for cluster: String?) -> [String] {
        guard let cluster else { return self.arguments }
        return switch self {
        // These work only on the machine's own node.
        case .recover, .createToken: self.arguments
        case .reset: ["cluster", "delete", cluster]
        case .up(nil), .up(.detach): ["cluster", "start", cluster]
        case .up(.publish): ["cluster", "start", cluster] + self.arguments.dropFirst()
        default: Self.naming(cluster, in: self.arguments)
        }
    }

    /// Adds `--cluster` to a command's arguments. It comes before the first flag, so that it parts none from its value.
    package static func naming(_ cluster: String, in arguments: [String]) -> [String] {
        let head = arguments.prefix { !$0.hasPrefix("-") }
        return head + ["--cluster", cluster] + arguments.dropFirst(head.count)
    }

    /// Returns a word, such as a path, as a shell reads it.
    package static func quoted(_ word: String) -> String {
        let isPlain = word.utf8.allSatisfy { NameRules.isAlphanumeric($0) || "/._-:".utf8.contains($0) }
        return isPlain && !word.isEmpty ? word : "'\(word.replacing("'", with: "'\\''"))'"
    }
}

extension SuggestedCommand.Start {
    fileprivate var arguments: [String] {
        switch self {
        case .detach: ["--detach"]
        case .forceNewCluster: ["--detach", "--force-new-cluster"]
        case .verbose: ["-vv"]
        case .manageFirewall: ["--detach", "--manage-firewall", "true"]
        case .newAddress: ["--detach", "--node-ip", "NEW"]
        case .oneNode: ["--nodes", "1"]
        case .publish(let nodePort): ["--publish", "HOST_PORT:\(nodePort)"]
        }
    }
}

extension DefaultStringInterpolation {
    /// Writes a command between backticks, in the words for the cluster that this process works on.
    package mutating func appendInterpolation(command: SuggestedCommand) { self.appendLiteral("`\(command.line())`") }
}
