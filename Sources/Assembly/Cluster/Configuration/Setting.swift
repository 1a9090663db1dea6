/// One thing that can be configured about a node: its key in the configuration file, and the flag that says the same.
///
/// Everywhere but in that file, a setting goes by its flag, and its value is the flag's text.
struct Setting: Sendable {
    /// The machines to which a setting applies, and which must agree on it.
    enum Scope: Sendable {
        /// Each node has its own value.
        case node
        /// Each control plane has its own value.
        case controlPlane
        /// All control planes have the same value.
        case allControlPlanes
        /// All nodes have the same value.
        case cluster

        var excludesWorkers: Bool { self == .controlPlane || self == .allControlPlanes }
        var isShared: Bool { self == .allControlPlanes || self == .cluster }
    }

    /// A component whose own flags can be set, by the flag of `martlet up` that passes them on. The names are k3s's.
    enum Component: String, CaseIterable, Sendable {
        case apiServer = "--kube-apiserver-arg"
        case controllerManager = "--kube-controller-manager-arg"
        case kubelet = "--kubelet-arg"

        /// The name of the setting for one of the component's flags, such as `--kubelet-arg=max-pods`.
        func flag(_ name: String) -> String { "\(self.rawValue)=\(name)" }
    }

    /// The key in the configuration file, with dots between its levels.
    let path: String
    let flag: String
    let form: Form
    let scope: Scope

    /// The component that gets this setting as a flag of its own, if any.
    var component: Component? { Component(rawValue: String(self.flag.prefix { $0 != "=" })) }

    /// The flag as the component itself knows it, such as `--max-pods`.
    var ownFlag: String { self.component.map { "--" + self.flag.dropFirst($0.rawValue.count + 1) } ?? self.flag }

    static let byFlag = Dictionary(uniqueKeysWithValues: Self.all.map { ($0.flag, $0) })
    static let byPath = Dictionary(uniqueKeysWithValues: Self.all.map { ($0.path, $0) })

    /// The scope of a flag. What `init` and `join` record beside the settings is the node's own.
    static func scope(of flag: String) -> Scope { Self.byFlag[flag]?.scope ?? .node }

    /// False for an empty value, which stands for the default, except to a component, which gets it as it is.
    static func isSet(_ flag: String, to value: String) -> Bool { !value.isEmpty || flag.contains("=") }

    /// The setting for a flag of a component.
    /// - Returns: nil if the cluster runs the component with this value in any case.
    /// - Throws: `BootstrapError` for a flag that is unknown, or that only the cluster may set.
    static func named(_ name: String, of component: Component, value: String) throws -> Setting? {
        let flag = component.flag(name)
        if let setting = Self.byFlag[Self.equivalents[flag] ?? flag] { return setting }
        if let fixed = Self.constants[flag] {
            guard value != fixed else { return nil }
            throw BootstrapError(.badOption, "\(name) is always \(fixed) in a cluster of Martlet's, not \(value)")
        }
        guard !Self.managed.contains(flag) else {
            throw BootstrapError(.badOption, "\(name) cannot be set, because Martlet manages it for the cluster")
        }
        let known = Self.all.filter { $0.component == component }.map { String($0.ownFlag.dropFirst(2)) }
        throw BootstrapError(.badOption, "\(name) is not a flag that Martlet supports\(Self.hint(name, among: known))")
    }

    /// The end of a message that names the candidate which is most like `word`.
    static func hint(_ word: String, among candidates: [String]) -> String {
        let wanted = Array(word.lowercased().utf8.prefix(200))
        func distance(_ candidate: String) -> Int {
            Array(candidate.lowercased().utf8).difference(from: wanted).count
        }
        let nearest = candidates.map { (distance($0), $0) }.min { $0 < $1 }
        // A guess that shares little with the last part of the word would mislead.
        let last = wanted.reversed().prefix { $0 != UInt8(ascii: ".") }.count
        guard let nearest, nearest.0 <= max(4, last / 2) else { return "; `martlet config explain` lists all" }
        return "; the nearest known one is \(nearest.1)"
    }
}

extension [String: String] {
    /// Adds a setting that its source may name several times, of which a list takes all and any other the last.
    mutating func add(_ setting: Setting, value: String) throws {
        guard !value.utf8.contains(where: { $0 < 0x20 && $0 != 0x09 }) else {
            throw BootstrapError(.badOption, "\(setting.ownFlag) has several lines or a control character")
        }
        // An empty path switches the audit log off, and must not be taken for the default.
        let value = setting.flag == "--audit-log-path" && value.isEmpty ? AuditFlags.noLog : value
        let former = setting.form.accumulates ? self[setting.flag]?.split(separator: ",") ?? [] : []
        let added = value.split(separator: ",").filter { !former.contains($0) }
        self[setting.flag] = former.isEmpty ? value : (former + added).joined(separator: ",")
    }
}
