internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// An object that a rollout command is about.
struct RolloutWorkload {
    var resource: ServedResource
    var object: Message

    /// "deployment.apps/web".
    var name: String { "\(self.resource.objectPrefix)/\(self.object.objectMeta.name)" }
    /// `deployments.apps "web"`.
    var quoted: String { "\(self.resource.groupResource) \"\(self.object.objectMeta.name)\"" }

    /// True if the workload rolls out its pods by revisions.
    var hasRevisions: Bool {
        [AppsV1.Deployment.schema, AppsV1.DaemonSet.schema, AppsV1.StatefulSet.schema].contains(self.object.schema)
    }

    /// The template of its pods.
    var template: CoreV1.PodTemplateSpec? {
        switch self.object.schema {
        case AppsV1.Deployment.schema: AppsV1.Deployment(underlying: self.object).spec.template
        case AppsV1.DaemonSet.schema: AppsV1.DaemonSet(underlying: self.object).spec.template
        case AppsV1.StatefulSet.schema: AppsV1.StatefulSet(underlying: self.object).spec.template
        default: nil
        }
    }
}

/// The arguments of all rollout commands: objects by type and name; a type alone means all its objects.
struct RolloutTargets: ParsableArguments {
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var arguments: [String] = []
    @Option(name: [.customShort("l"), .long], help: "A label selector, such as app=web.") var selector = ""

    /// Runs `body` for each object, and reports all failures at the end.
    func forEach(_ session: Session, _ body: (RolloutWorkload) async throws -> Void) async throws {
        guard !self.arguments.isEmpty else { throw CommandError("required resource not specified") }
        var selectors = try SelectorOptions.parse([])
        selectors.selector = self.selector
        let selection = ObjectSelection(arguments: self.arguments, selectors: selectors, listsByDefault: true)
        try await selection.forEach(session) { found in
            let object = try Message(found.resource.schema ?? Unstructured.Object.schema, json: found.json.encoded)
            try await body(RolloutWorkload(resource: found.resource, object: object))
        }
    }
}

extension Session {
    /// Changes a workload by a patch.
    func patch(_ workload: RolloutWorkload, type: PatchType, patch: JSONValue) async throws {
        let resource = workload.resource.groupVersionResource
        let metadata = workload.object.objectMeta
        let namespace = metadata.namespace.nonEmpty
        var options = WriteOptions()
        options.fieldManager = "kubectl-rollout"
        _ = try await self.client.patch(
            resource,
            namespace: namespace,
            name: metadata.name,
            type: type,
            bytes: patch.encoded,
            options: options
        )
    }
}
