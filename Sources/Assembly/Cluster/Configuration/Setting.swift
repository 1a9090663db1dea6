/// One setting of a node: its key in the configuration file, and the equivalent flag.
///
/// Outside that file, a setting is identified by its flag, and its value is the flag's text.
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

    /// A component whose own flags can be set. The raw value is the flag of `martlet up` that passes them on, which has
    /// the same name as in k3s.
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

    /// Returns the scope of a flag. Flags that are not settings, such as those that `init` records, have node scope.
    static func scope(of flag: String) -> Scope { Self.byFlag[flag]?.scope ?? .node }

    /// True unless the value is empty, which means the default. A component's flag counts as set even then, because its
    /// value is passed on unchanged.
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

    /// Returns a suffix for an error message that suggests the candidate most similar to `word`.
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
    /// Adds a value for a setting that may be given several times. Settings that accumulate keep all values, and the
    /// others keep the last one.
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
