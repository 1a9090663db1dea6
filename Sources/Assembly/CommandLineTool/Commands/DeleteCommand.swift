internal import ArgumentParser
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// `mctl delete TYPE NAME | -f FILE | TYPE -l SELECTOR | TYPE --all`.
struct DeleteCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Delete resources by file names, resources and names, or by resources and label selector."
    )

    @OptionGroup var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @Argument(help: "TYPE [NAME ...] or TYPE/NAME ...") var targets: [String] = []
    @Option(name: [.customShort("l"), .long], help: "Selector (label query).") var selector = ""
    @Option(name: .long, help: "Selector (field query).") var fieldSelector = ""
    @Flag(name: .long, help: "Delete all resources of the type in the namespace.") var all = false
    @Flag(name: [.customShort("A"), .long], help: "Delete in all namespaces.") var allNamespaces = false
    @Option(name: .long, help: "Seconds given to terminate gracefully; negative: the default.")
    var gracePeriod: Int64 = -1
    @Flag(name: .long, help: "Signal the resources to shut down now.") var now = false
    @Flag(name: .long, help: "Delete at once, without waiting for the kubelet.") var force = false
    @Flag(name: .long, help: "Treat \"resource not found\" as a successful delete.") var ignoreNotFound = false
    @Option(name: .long, help: "Cascading deletion mode: background, orphan or foreground.") var cascade = "background"
    @Flag(name: .long, inversion: .prefixedNo, help: "Wait for the resources to be gone.") var wait = true
    @Option(name: [.short, .long], help: "Output mode: name, for shorter output.") var output: String?

    /// One object to delete.
    private struct Target {
        var resource: ServedResource
        var namespace: String?
        var name: String
        /// The file that names it.
        var source: String?
    }

    func run(_ session: Session) async throws {
        let options = try self.options
        guard self.output == nil || self.output == "name" else {
            throw CommandError("unexpected -o output mode: \(self.output ?? ""). We only support '-o name'")
        }
        if self.force {
            session.terminal.writeError(
                "Warning: Immediate deletion does not wait for confirmation that the running resource has been "
                    + "terminated. The resource may continue to run on the cluster indefinitely.\n"
            )
        }
        let (targets, broken) = try await self.targets(session)
        var failures: [any Error] = []
        var leaving: [(Target, uid: String)] = []
        for target in targets {
            do {
                guard !target.name.isEmpty else { throw CommandError("resource name may not be empty") }
                let left = try await session.client.delete(
                    target.resource.groupVersionResource,
                    namespace: target.namespace,
                    name: target.name,
                    options
                )
                session.terminal.write(self.text(target) + "\n")
                if left.schema != MetaV1.Status.schema { leaving.append((target, left.objectMeta.uid)) }
            } catch let error as StatusError where error.isNotFound && (self.ignoreNotFound || self.all) {
                continue
            } catch let error as StatusError {
                failures.append(target.source.map { error.when("error when deleting \"\($0)\"") } ?? error)
            } catch {
                failures.append(error)
            }
        }
        failures += broken
        if self.wait {
            // All deletions are under way, so the waits run concurrently.
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (target, uid) in leaving {
                    let key = ObjectKey(namespace: target.namespace ?? "", name: target.name)
                    group.addTask {
                        try await session.awaitGone(key, in: target.resource.groupVersionResource, uid: uid)
                    }
                }
                try await group.waitForAll()
            }
        }
        if !failures.isEmpty { throw CommandFailures(failures) }
    }

    private func text(_ target: Target) -> String {
        guard self.output == nil else { return "\(target.resource.objectPrefix)/\(target.name)" }
        return "\(target.resource.objectPrefix) \"\(target.name)\" \(self.force ? "force deleted" : "deleted")"
    }

    private var selects: Bool { self.all || !self.selector.isEmpty || !self.fieldSelector.isEmpty }

    /// The objects named on the command line, and the errors in the rest of its files.
    private func targets(_ session: Session) async throws -> ([Target], [any Error]) {
        let served = try await session.discover()
        guard self.files.isEmpty else {
            let (manifests, broken) = try self.files.read(served)
            let targets = try manifests.map { manifest in
                let namespace = try manifest.targetNamespace(session, flag: self.global.namespace)
                let (resource, name, source) = (manifest.resource, manifest.name, manifest.source)
                return Target(resource: resource, namespace: namespace, name: name, source: source)
            }
            return (targets, broken)
        }
        guard !self.targets.isEmpty else {
            throw CommandError(
                "You must provide one or more resources by argument or filename.\nExample resource specifications "
                    + "include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'"
            )
        }
        var targets: [Target] = []
        for reference in try ResourceReference.parse(self.targets, in: served) {
            let resource = reference.resource
            let namespace = resource.isNamespaced && !self.allNamespaces ? session.namespace : nil
            if !reference.names.isEmpty {
                guard !self.selects else {
                    throw CommandError("name cannot be provided when a selector is specified")
                }
                guard !self.allNamespaces else {
                    throw CommandError("a resource cannot be retrieved by name across all namespaces")
                }
                targets += reference.names.map { Target(resource: resource, namespace: namespace, name: $0) }
                continue
            }
            guard self.selects else {
                throw CommandError("resource(s) were provided, but no name was specified")
            }
            let options = ListOptions(labelSelector: self.selector, fieldSelector: self.fieldSelector)
            let list = try await session.client.list(resource.groupVersionResource, namespace: namespace, options)
            targets += list.items.map { item in
                let namespace = resource.isNamespaced ? item.objectMeta.namespace : nil
                return Target(resource: resource, namespace: namespace, name: item.objectMeta.name)
            }
        }
        if targets.isEmpty { session.terminal.write("No resources found\n") }
        return (targets, [])
    }

    private var options: DeleteOptions {
        get throws {
            guard !self.force || self.gracePeriod <= 0 else {
                throw CommandError("--force and --grace-period greater than 0 cannot be specified together")
            }
            guard !self.now || self.gracePeriod < 0 else {
                throw CommandError("--now and --grace-period cannot be specified together")
            }
            var options = DeleteOptions()
            options.propagation = try self.propagation
            if self.force {
                options.gracePeriodSeconds = 0
            } else if self.now || self.gracePeriod >= 0 {
                // Only --force allows a grace period of zero.
                options.gracePeriodSeconds = max(self.gracePeriod, 1)
            }
            return options
        }
    }

    private var propagation: MetaV1.DeletionPropagation {
        get throws {
            switch self.cascade {
            case "background", "true": return .background
            case "foreground": return .foreground
            case "orphan", "false": return .orphan
            default:
                throw CommandError(
                    "invalid cascade value (\(self.cascade)). Must be \"background\", \"foreground\", or \"orphan\""
                )
            }
        }
    }
}

extension Session {
    /// Waits until the object is gone, or another has its name.
    func awaitGone(_ key: ObjectKey, in resource: GroupVersionResource, uid: String) async throws {
        let feed = ObjectFeed(InformerScope(resource, object: key), client: self.client) { $0.objectMeta.uid }
        try await feed.wait(clock: SystemWallClock()) { !$0.present.contains(uid) }
    }
}

extension Message {
    /// The metadata of an object, field 1 of every kind.
    var objectMeta: MetaV1.ObjectMeta { self[1] }
}
