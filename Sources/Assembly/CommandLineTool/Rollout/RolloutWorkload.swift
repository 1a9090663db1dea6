internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// An object that a rollout command is about.
struct RolloutWorkload: NamedObject {
    let manifest: Manifest
    /// The object in the form in which a watch delivers it.
    let object: Message

    var resource: ServedResource { self.manifest.resource }
    var metadata: MetaV1.ObjectMeta { self.object.objectMeta }
    /// `deployments.apps "web"`.
    var quoted: String { "\(self.resource.groupResource) \"\(self.name)\"" }

    /// True if the workload rolls out its pods by revisions.
    var hasRevisions: Bool {
        [AppsV1.Deployment.schema, AppsV1.DaemonSet.schema, AppsV1.StatefulSet.schema].contains(self.object.schema)
    }

    /// The template of its pods.
    var template: CoreV1.PodTemplateSpec? { self.hasRevisions ? self.manifest.asDeployment.spec.template : nil }
}

/// The arguments of all rollout commands: objects by type and name; a type alone means all its objects.
struct RolloutTargets: ParsableArguments {
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var arguments: [String] = []
    @Option(name: [.customShort("l"), .long], help: "A label selector, such as app=web.") var selector = ""
    @OptionGroup var files: ManifestOptions

    /// Runs `body` for each object, and reports all failures at the end.
    func forEach(_ session: Session, _ body: (RolloutWorkload) async throws -> Void) async throws {
        guard !self.arguments.isEmpty || !self.files.isEmpty else {
            throw CommandError("required resource not specified")
        }
        let selection = ObjectSelection(
            arguments: self.arguments,
            files: self.files,
            selectors: .init(labels: self.selector),
            listsByDefault: true
        )
        try await selection.forEach(session) { found in
            let object = try Message(found.resource.schema ?? Unstructured.Object.schema, json: found.json.encoded)
            try await body(RolloutWorkload(manifest: found, object: object))
        }
    }
}

extension ObjectWriter {
    static let rolloutManager = "kubectl-rollout"

    /// Changes a workload by a patch, and reports that.
    mutating func patch(_ workload: RolloutWorkload, type: PatchType, patch: JSONValue, action: String) async throws {
        let patched = self.sendsNothing ? try workload.manifest.patched(patch, type: type) : workload.manifest
        try self.report(try await self.send(.patch(type), patched, patch: patch), action)
    }
}
