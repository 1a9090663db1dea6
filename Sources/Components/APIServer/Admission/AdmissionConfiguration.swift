internal import Core
internal import Documents
package import KubernetesAPI

/// An `AdmissionConfiguration` file (`apiserver.config.k8s.io/v1`). Of this server's plugins, `PodSecurity`,
/// `EventRateLimit` and those for webhooks and policies are configurable.
package struct AdmissionConfiguration: Hashable, Sendable {
    private static let versions: Set = ["apiserver.config.k8s.io/v1", "apiserver.k8s.io/v1alpha1"]
    private static let podSecurityVersions = Set(
        ["v1", "v1beta1", "v1alpha1"].map { "pod-security.admission.config.k8s.io/\($0)" }
    )
    private static let eventVersions: Set = ["eventratelimit.admission.k8s.io/v1alpha1"]

    /// The default Pod Security policy, for namespaces that set none.
    private(set) var podSecurityDefaults = PodSecurityPolicy()
    private(set) var podSecurityExemptions = PodSecurityExemptions()
    /// The limits of `EventRateLimit`.
    private(set) var eventLimits: [EventLimit] = []
    /// The `staticManifestsDir` of each plugin that has one.
    package private(set) var manifestDirectories: [ManifestPlugin: String] = [:]

    /// Creates a configuration that configures no plugin.
    package init() {}

    /// Reads YAML or JSON; throws a `ConfigurationError` that names the field.
    /// - Parameter readFile: the text of a plugin's own file, by its path as the configuration names it.
    package init(yaml: String, readFile: (String) throws -> String) throws {
        let root = try ConfigurationField(yaml: yaml, kind: "AdmissionConfiguration", versions: Self.versions)
        for plugin in root["plugins"].entries {
            switch try plugin["name"].requiredText() {
            case "PodSecurity":
                let kind = "PodSecurityConfiguration"
                guard
                    let root = try Self.root(
                        of: plugin,
                        kind: kind,
                        versions: Self.podSecurityVersions,
                        readFile: readFile
                    )
                else { continue }
                try self.readPodSecurity(root)
            case "EventRateLimit":
                guard
                    let root = try Self.root(
                        of: plugin,
                        kind: "Configuration",
                        versions: Self.eventVersions,
                        readFile: readFile
                    )
                else {
                    continue
                }
                self.eventLimits = try root["limits"].entries.map(EventLimit.init)
            case let name where !AdmissionPlugins.order.contains(name):
                let hint = Spelling.nearest(to: name, among: AdmissionPlugins.order).map { "; did you mean \($0)?" }
                throw plugin["name"].error("admission plugin \(GoSyntax.quoted(name)) is unknown\(hint ?? "")")
            case let name:
                guard let known = ManifestPlugin(rawValue: name) else {
                    throw plugin["name"].error("admission plugin \(GoSyntax.quoted(name)) takes no configuration")
                }
                let versions = ManifestPlugin.configurationVersions
                let root = try Self.root(
                    of: plugin,
                    kind: known.configurationKind,
                    versions: versions,
                    readFile: readFile
                )
                self.manifestDirectories[known] = try root.flatMap(known.directory)
            }
        }
    }

    /// Throws a `ConfigurationError` if a server could not start with what is in `manifestDirectories` now.
    package func checkManifests(features: FeatureGates) throws {
        try AdmissionManifests(self, features: features, clock: SystemWallClock()).load()
    }

    /// Returns a plugin's configuration, either inline in its entry or from the file it names; nil if it has none.
    private static func root(
        of plugin: ConfigurationField,
        kind: String,
        versions: Set<String>,
        readFile: (String) throws -> String
    ) throws -> ConfigurationField? {
        if plugin["configuration"].value != nil {
            return try plugin["configuration"].root(kind: kind, versions: versions)
        }
        guard let path = plugin["path"].text else { return nil }
        return try ConfigurationField(yaml: readFile(path), kind: kind, versions: versions)
    }

    private mutating func readPodSecurity(_ root: ConfigurationField) throws {
        self.podSecurityDefaults = try PodSecurityPolicy(root["defaults"])
        let exemptions = root["exemptions"]
        func names(_ field: String) -> TextSet { TextSet(exemptions[field].entries.compactMap(\.value?.string)) }
        self.podSecurityExemptions.usernames = names("usernames")
        self.podSecurityExemptions.runtimeClasses = names("runtimeClasses")
        self.podSecurityExemptions.namespaces = names("namespaces")
    }
}
