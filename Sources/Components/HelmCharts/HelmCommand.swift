internal import Core
internal import Documents
internal import KubernetesAPI

/// The arguments of Helm for a chart, with the files that they name.
struct HelmCommand {
    /// The directory in which the Job has the files.
    static let directory = "/chart"

    private(set) var arguments: [String] = []
    /// The files that come from the objects themselves.
    private(set) var files: [String: [UInt8]] = [:]
    /// The files that come from the user's Secrets.
    private(set) var secrets: [CoreV1.SecretProjection] = []
    /// The name of the Secret with the `username` and `password` for the chart's repository.
    private(set) var login: String?

    /// Creates the command that removes a release.
    init(uninstalling chart: HelmChart) {
        self.arguments = ["uninstall", "--ignore-not-found"]
        self.add("timeout", chart.spec?.timeout)
        self.arguments += ["--", chart.metadata.name]
    }

    /// Creates the command that installs or upgrades a release.
    /// - Throws: `ConfigurationError` for a field that cannot be used.
    init(installing chart: HelmChart, config: HelmChart.Spec?) throws {
        let spec = chart.spec ?? HelmChart.Spec()
        self.arguments = ["upgrade", "--install"]
        let source = try self.addSource(spec)
        for values in [spec, config].compactMap(\.self) { self.addValues(values) }
        for (key, value) in (spec.set ?? [:]).sorted(by: { $0.key < $1.key }) { self.set(key, to: value) }
        self.add("timeout", spec.timeout)
        self.add("create-namespace", spec.createNamespace)
        self.add("take-ownership", spec.takeOwnership)
        self.add("force-conflicts", config?.forceConflicts ?? spec.forceConflicts)
        let serverSide = config?.serverSide ?? spec.serverSide
        self.add("server-side", serverSide == "auto" ? nil : serverSide)
        self.arguments += ["--", chart.metadata.name, source]
    }

    /// The names of the Secrets whose changes are to run the command again.
    var followedSecrets: [String] { self.secrets.filter { $0.optional != true }.map(\.localObjectReference.name) }

    private mutating func add(_ flag: String, _ value: String?) {
        if let value = value?.nonEmpty { self.arguments.append("--\(flag)=\(value)") }
    }

    private mutating func add(_ flag: String, _ isOn: Bool?) {
        if isOn == true { self.arguments.append("--\(flag)") }
    }

    /// Returns the chart's name, URL or path.
    private mutating func addSource(_ spec: HelmChart.Spec) throws -> String {
        if let content = spec.chartContent?.nonEmpty {
            guard let archive = Base64.decode(content.replacing("\n", with: "")).bytes else {
                throw ConfigurationError(description: "spec.chartContent is not in base64")
            }
            self.files["chart.tgz"] = archive
            return "\(Self.directory)/chart.tgz"
        }
        guard let name = spec.chart?.nonEmpty, !name.contains("%{KUBERNETES_API}%") else {
            let text = "spec.chart must be a chart's name or URL; the charts that come with k3s are not served here"
            throw ConfigurationError(description: text)
        }
        self.login = spec.authSecret?.name
        self.add("repo", spec.repo)
        self.add("version", spec.version)
        self.add("pass-credentials", spec.authPassCredentials)
        self.add("insecure-skip-tls-verify", spec.insecureSkipTLSVerify)
        self.add("plain-http", spec.plainHTTP)
        self.files["ca.crt"] = spec.repoCA?.nonEmpty.map { Array($0.utf8) }
        if let secret = spec.dockerRegistrySecret?.name {
            self.add("registry-config", self.mount(".dockerconfigjson", of: secret, isOptional: false))
        }
        return name
    }

    private mutating func addValues(_ spec: HelmChart.Spec) {
        for text in [spec.valuesContent, spec.values?.text].compactMap({ $0?.nonEmpty }) {
            let name = "values-\(self.files.count).yaml"
            self.files[name] = Array(text.utf8)
            self.add("values", "\(Self.directory)/\(name)")
        }
        for secret in spec.valuesSecrets ?? [] {
            for key in secret.keys ?? [] {
                self.add("values", self.mount(key, of: secret.name ?? "", isOptional: secret.ignoreUpdates == true))
            }
        }
    }

    /// Returns the path at which the Job has a key of a Secret.
    private mutating func mount(_ key: String, of secret: String, isOptional: Bool) -> String {
        let item = CoreV1.KeyToPath {
            $0.key = key
            $0.path = "secret-\(self.secrets.count)"
        }
        self.secrets.append(
            CoreV1.SecretProjection {
                $0.localObjectReference.name = secret
                $0.items = [item]
                $0.optional = isOptional
            }
        )
        return "\(Self.directory)/\(item.path)"
    }

    /// As in k3s, only numbers, `true`, `false` and `null` have a type, and a comma does not begin another key.
    private mutating func set(_ key: String, to value: JSONValue) {
        guard let text = value.string, !["true", "false", "null"].contains(text.lowercased()) else {
            return self.add("set", "\(key)=\(value.string ?? value.text)")
        }
        let isList = text.hasPrefix("{") && text.hasSuffix("}")
        let escaped = isList ? text : text.replacing("\\,", with: ",").replacing(",", with: "\\,")
        self.add("set-string", "\(key)=\(escaped)")
    }
}
