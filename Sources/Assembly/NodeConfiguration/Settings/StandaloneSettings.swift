internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux
package import Reporting
package import Settings

/// The settings of `martlet apiserver`, beside those of its keys and addresses.
package struct StandaloneAPIServer: SettingsRoot {
    package static let schema = SettingsSchema<Self>()

    /// The settings of kube-apiserver.
    package var apiServer = APIServerSection()
    /// The settings of the history.
    package var history = HistorySection()
    /// The etcd cluster, if there is one.
    package var etcd = ExternalStore()

    package init() {}
}

/// The settings of `martlet controller-manager`, with the defaults of kube-controller-manager.
package struct StandaloneControllers: SettingsRoot {
    package static let schema = SettingsSchema<Self>()

    /// The settings of the controllers.
    package var controllers = ControllersSection()

    package init() { self.controllers.terminatedPodGCThreshold = 12_500 }
}

/// The settings of `martlet kubelet`, with the defaults of Kubernetes' kubelet.
package struct StandaloneKubelet: SettingsRoot {
    package static let schema = SettingsSchema<Self>()
    private static let version = "kubelet.config.k8s.io/v1beta1"
    private static let kind = "KubeletConfiguration"

    /// The fields of the `KubeletConfiguration`.
    package var kubelet = KubeletSection()

    package init() {
        self.kubelet.healthzPort = 10_248
        self.kubelet.seccompDefault = false
        self.kubelet.podPidsLimit = -1
    }

    /// Reads a file of kind `KubeletConfiguration`, and lets flags override its fields. Feature gates do so one by one.
    /// - Returns: the settings of both, and the fields that are set in the file but that this kubelet does not support.
    /// - Throws: `BootstrapError` for a file of another kind.
    package static func read(
        _ yaml: [UInt8],
        from path: String,
        flags: SettingsDocument<Self>
    ) throws -> (document: SettingsDocument<Self>, ignored: [String]) {
        guard var object = try YAMLReader.value(yaml).object, object["apiVersion"]?.string == Self.version,
            object["kind"]?.string == Self.kind
        else { throw BootstrapError(.badOption, "not a \(Self.kind) of \(Self.version)") }
        var ignored: [String] = []
        if var gates = object["featureGates"]?.object {
            for gate in gates.members where !FeatureGates.names.contains(gate.key) {
                if !gate.value.isZeroValue { ignored.append("featureGates.\(gate.key)") }
                gates[gate.key] = nil
            }
            object["featureGates"] = .object(gates)
        }
        var document = SettingsDocument<Self>()
        let directory = path.contains("/") ? Files.parent(path) : "."
        document.read(object, from: .init(path: path, directory: directory, yaml: yaml, section: "kubelet"))
        ignored += document.unknown.filter { !$0.value.isZeroValue }.map { String($0.key.trimmingPrefix("kubelet.")) }
        document.unknown = []
        var overrides = flags
        let gates = Self.descriptor(\.kubelet.$featureGates)
        if let given = overrides.entries.removeValue(forKey: gates) {
            document.add(given.value, to: gates, origin: .flag)
        }
        document.merge(overrides)
        return (document, ignored)
    }
}

extension SettingsDocument {
    /// Returns the typed settings. Throws a `BootstrapError` that lists all their problems.
    package func checked() throws(BootstrapError) -> Root {
        let (settings, problems) = self.decode()
        try problems.check()
        return settings
    }
}

extension [CIDR] {
    /// Reads a flag of a component that runs alone, which has one network for each IP family.
    package init(networks text: String, flag: String) throws(BootstrapError) {
        guard let ranges = try? [CIDR](flagText: text) else {
            throw BootstrapError(.badOption, "\(flag) \(text) is not \(Self.form.summary)")
        }
        if let problem = SettingRule.networks({ _ in nil }).validate(ranges) {
            throw BootstrapError(.badOption, "\(flag) \(text) \(problem)")
        }
        self = ranges
    }
}

extension JSONValue {
    /// True for a zero value of Go's. It counts as unset, because tools write many fields with their zero values.
    var isZeroValue: Bool {
        switch self {
        case .null, .integer(0), .bool(false), .string(""), .string("0s"), .string("0"): true
        case .array(let values): values.isEmpty
        case .object(let object): object.members.allSatisfy(\.value.isZeroValue)
        default: false
        }
    }
}
