internal import Linux

/// The settings that a command line names. The argument parser cannot tell a flag that was
/// given with its default value from one that was left out.
package struct CommandLineSettings: Sendable {
    /// The flags that must not be empty. An empty value probably comes from an unset variable in a script.
    private static let neverEmpty: Set = [
        "--config", "--data-dir", "--state-dir", "--kubeconfig", "--node-name", "--node-ip", "--pod-cidr",
        "--service-cidr", "--cluster-domain", "--etcd-servers",
    ]

    /// The values by flag.
    private(set) var flags: [String: String] = [:]
    /// The absolute path after `--config`.
    private(set) var filePath: String?

    /// The arguments that are not settings, and the flags that lack a value.
    package private(set) var others: [String] = []

    /// Picks the settings out of the arguments. Throws `BootstrapError` for a flag that a component does not have.
    package init(_ arguments: [String]) throws { try self.init(arguments, directory: CurrentProcess.directory ?? "/") }

    /// - Parameter directory: the base of relative paths.
    init(_ arguments: [String], directory: String) throws {
        var rest = arguments[...]
        while let word = rest.popFirst() {
            let (given, attached) = Self.halves(word)
            let name = ClusterFlags.aliases[given] ?? given
            let component = Setting.Component(rawValue: name)
            let isSetting = name == "--config" || component != nil || Setting.byFlag[name] != nil && name != "--role"
            guard isSetting, attached != nil || rest.first.map({ $0 == "-" || !$0.hasPrefix("-") }) == true else {
                self.others.append(word)
                continue
            }
            let value = attached ?? rest.popFirst() ?? ""
            guard !value.isEmpty || !Self.neverEmpty.contains(name) else {
                throw BootstrapError(.badOption, "\(given) is empty; `martlet config unset` goes back to a default")
            }
            if let setting = Setting.byFlag[name] {
                try self.flags.add(setting, value: setting.resolving(value, in: directory))
            } else if let component {
                try self.add(value, of: component, directory: directory)
            } else {
                self.filePath = value.hasPrefix("/") ? value : "\(directory)/\(value)"
            }
        }
        guard arguments.contains("--network-encryption") else { return }
        let backend = self.flags.updateValue("wireguard", forKey: "--network-backend") ?? "auto"
        guard ["auto", "wireguard"].contains(backend) else {
            throw BootstrapError(.badOption, "--network-backend \(backend) cannot be encrypted")
        }
    }

    /// Adds `NAME=VALUE` of a component. A name alone means true, as it does to Kubernetes' programs.
    private mutating func add(_ argument: String, of component: Setting.Component, directory: String) throws {
        let (name, value) = Self.halves(String(argument.drop { $0 == "-" }))
        do {
            guard let setting = try Setting.named(name, of: component, value: value ?? "true") else { return }
            guard value != nil || setting.form == .flag else {
                throw BootstrapError(.badOption, "\(name) needs a value, as in \(name)=VALUE")
            }
            try self.flags.add(setting, value: setting.resolving(value ?? "true", in: directory))
        } catch {
            throw BootstrapError(.badOption, "\(component.rawValue): \(error)")
        }
    }

    private static func halves(_ word: String) -> (name: String, value: String?) {
        let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        return (parts.first ?? "", parts.dropFirst().first)
    }
}
