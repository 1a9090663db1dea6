internal import Blocking
internal import Core
internal import Documents
internal import KubernetesAPI
internal import Logging

/// The webhooks and policies from the directories that the admission configuration names.
struct AdmissionManifests: Sendable {
    let mutatingPolicies = ManifestRules<BoundPolicy<AdmissionRegistrationV1.MutatingAdmissionPolicy>>()
    let mutatingWebhooks = ManifestRules<WebhookHook>()
    let validatingPolicies = ManifestRules<BoundPolicy<AdmissionRegistrationV1.ValidatingAdmissionPolicy>>()
    let validatingWebhooks = ManifestRules<WebhookHook>()
    let directories: [(plugin: ManifestPlugin, file: ReloadedFile)]
    /// The digests of the files that are in force, for the metrics.
    let hashes = Replaceable<[ManifestPlugin: String]>([:])
    private let features: FeatureGates

    /// Reads the directories, and throws if one cannot be read. Nothing is in force before `load()`.
    init(_ configuration: AdmissionConfiguration, features: FeatureGates, clock: any WallClock) throws {
        self.features = features
        self.directories = try ManifestPlugin.allCases.compactMap { plugin in
            guard let path = configuration.manifestDirectories[plugin] else { return nil }
            let text = try Self.naming(plugin, at: path) { try ManifestFiles.text(of: path) }
            return (plugin, ReloadedFile(path: path, text: text, clock: clock, read: ManifestFiles.text))
        }
    }

    /// Puts the files into force as they were read, which takes long for many expressions. Throws if one is invalid.
    func load() throws {
        for (plugin, file) in self.directories {
            try Self.naming(plugin, at: file.path) { try self.use(file.text, for: plugin) }
        }
    }

    /// Follows the directories until the task is cancelled. While one is invalid, its last valid state stays in force.
    func run(logger: Logger) async {
        await withDiscardingTaskGroup { group in
            for (plugin, file) in self.directories {
                group.addTask {
                    await file.watch(logger: logger) { text in
                        try await BlockingWork.run { try self.use(text, for: plugin) }
                    }
                }
            }
        }
    }

    private func use(_ text: String, for plugin: ManifestPlugin) throws {
        let files = ManifestFiles(text)
        switch plugin {
        case .mutatingPolicies:
            self.mutatingPolicies.replace(by: try ManifestObjects.policies(in: files, features: self.features))
        case .validatingPolicies:
            self.validatingPolicies.replace(by: try ManifestObjects.policies(in: files, features: self.features))
        case .mutatingWebhooks:
            let list: ([AdmissionRegistrationV1.MutatingWebhookConfiguration]) -> [WebhookHook] = WebhookHook.all
            self.mutatingWebhooks.replace(by: try ManifestObjects.hooks(in: files, features: self.features, list))
        case .validatingWebhooks:
            let list: ([AdmissionRegistrationV1.ValidatingWebhookConfiguration]) -> [WebhookHook] = WebhookHook.all
            self.validatingWebhooks.replace(by: try ManifestObjects.hooks(in: files, features: self.features, list))
        }
        let hash = files.hash
        self.hashes.change { $0[plugin] = hash }
    }

    private static func naming<Value>(_ plugin: ManifestPlugin, at path: String, _ body: () throws -> Value) throws
        -> Value
    {
        do {
            return try body()
        } catch {
            throw ConfigurationError(description: "staticManifestsDir \(path) of \(plugin.rawValue): \(error)")
        }
    }
}
