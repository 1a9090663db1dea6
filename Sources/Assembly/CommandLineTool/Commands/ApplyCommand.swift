internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl apply -f FILE`: makes what is missing, and changes what differs from the manifest.
struct ApplyCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Apply a configuration to a resource by file name or stdin."
    )

    /// The annotation in which kubectl, and so mctl, keeps the last applied manifest.
    static let annotation = "kubectl.kubernetes.io/last-applied-configuration"
    private static let conflictRetriesMax = 5

    @OptionGroup var global: GlobalOptions
    @OptionGroup var files: ManifestOptions
    @Flag(name: .long, help: "Use server-side apply.") var serverSide = false
    @Flag(name: .long, help: "With --server-side: take fields over from other managers.") var forceConflicts = false
    @Option(name: .long, help: "The field manager's name.") var fieldManager: String?

    func run(_ session: Session) async throws {
        guard !self.files.isEmpty else { throw CommandError("must specify one of -f and -k") }
        guard self.serverSide || !self.forceConflicts else {
            throw CommandError("--force-conflicts only works with --server-side")
        }
        let (manifests, broken) = try self.files.read(try await session.discover(), validates: true)
        var failures = broken
        guard !manifests.isEmpty || !failures.isEmpty else { throw CommandError("no objects passed to apply") }
        for manifest in manifests {
            do {
                let result = try await self.serverSide ? self.send(manifest, session) : self.apply(manifest, session)
                session.terminal.write("\(manifest.resource.objectPrefix)/\(manifest.name) \(result)\n")
            } catch {
                failures.append(error)
            }
        }
        if !failures.isEmpty { throw CommandFailures(failures) }
    }

    private func request(_ verb: APIVerb, manifest: Manifest, in session: Session) throws -> APIRequest {
        guard !manifest.name.isEmpty else {
            if let name = manifest.json["metadata"]?["generateName"]?.string, !name.isEmpty {
                throw CommandError("from \(name): cannot use generate name with apply")
            }
            throw CommandError(
                "error when retrieving current configuration of:\nResource: \"\(manifest.resource.resourceText)\", "
                    + "GroupVersionKind: \"\(manifest.resource.kindText)\"\nName: \"\", Namespace: "
                    + "\"\(manifest.namespace ?? session.namespace)\"\nfrom server for: \"\(manifest.source)\": "
                    + "resource name may not be empty"
            )
        }
        let namespace = try manifest.targetNamespace(session, flag: self.global.namespace)
        let resource = manifest.resource.groupVersionResource
        var request = APIRequest(verb, resource, namespace: namespace, name: verb == .create ? nil : manifest.name)
        if verb == .create || verb == .patch(.merge) {
            request.query = [
                ("fieldManager", self.fieldManager ?? "kubectl-client-side-apply"), ("fieldValidation", "Strict"),
            ]
        }
        return request
    }

    /// Server-side apply.
    private func send(_ manifest: Manifest, _ session: Session) async throws -> String {
        var request = try self.request(.patch(.apply), manifest: manifest, in: session)
        request.query = [
            ("fieldManager", self.fieldManager ?? "kubectl"), ("fieldValidation", "Strict"),
            ("force", String(self.forceConflicts)),
        ]
        do {
            _ = try await session.send(manifest.json, request)
        } catch let error as StatusError where error.isConflict {
            throw CommandError("\(error.message)\n\(Self.waysOut)")
        }
        return "serverside-applied"
    }

    private func apply(_ manifest: Manifest, _ session: Session) async throws -> String {
        let get = try self.request(.get, manifest: manifest, in: session)
        let modified = Self.annotated(manifest, namespace: get.namespace)
        for _ in 0..<Self.conflictRetriesMax {
            guard let live = try await session.find(get) else {
                do {
                    _ = try await session.send(modified, try self.request(.create, manifest: manifest, in: session))
                } catch let error as StatusError {
                    throw error.when("error when creating \"\(manifest.source)\"")
                }
                return "created"
            }
            let last = live["metadata"]?["annotations"]?[Self.annotation]?.string
            if last == nil { self.warn(manifest, session) }
            let merged = ThreeWayMerge.merge(
                live: live,
                // An annotation that cannot be parsed is ignored.
                last: last.flatMap { try? JSONParser.parse($0) },
                modified: modified,
                schema: ResourceRegistry.builtIn.resource(of: manifest.resource.groupVersionKind)?.schema
            )
            guard var patch = MergePatch.difference(from: live, to: merged)?.object else { return "unchanged" }
            // The patch replaces whole lists, so it is only valid for the version that was read.
            var metadata = patch["metadata"]?.object ?? JSONObject()
            metadata["resourceVersion"] = merged["metadata"]?["resourceVersion"]
            patch["metadata"] = .object(metadata)
            do {
                _ = try await session.send(
                    .object(patch),
                    try self.request(.patch(.merge), manifest: manifest, in: session)
                )
                return "configured"
            } catch let error as StatusError where error.isConflict {
                continue
            } catch let error as StatusError {
                throw error.when("error when patching \"\(manifest.source)\"")
            }
        }
        throw CommandError("\(manifest.resource.objectPrefix)/\(manifest.name) keeps being changed by others")
    }

    private func warn(_ manifest: Manifest, _ session: Session) {
        session.terminal.writeError(
            "Warning: resource \(manifest.resource.plural)/\(manifest.name) is missing the \(Self.annotation) "
                + "annotation which is required by mctl apply. mctl apply should only be used on resources created "
                + "declaratively by either mctl create --save-config or mctl apply. The missing annotation will be "
                + "patched automatically.\n"
        )
    }

    /// Returns the manifest with a copy of itself in the last-applied annotation.
    static func annotated(_ manifest: Manifest, namespace: String?) -> JSONValue {
        var root = manifest.json.object ?? JSONObject()
        var metadata = root["metadata"]?.object ?? JSONObject()
        if let namespace { metadata["namespace"] = .string(namespace) }
        var annotations = metadata["annotations"]?.object ?? JSONObject()
        annotations[Self.annotation] = nil
        metadata["annotations"] = .object(annotations)
        root["metadata"] = .object(metadata)
        annotations[Self.annotation] = .string(JSONValue.object(root).sorted.text + "\n")
        metadata["annotations"] = .object(annotations)
        root["metadata"] = .object(metadata)
        return .object(root)
    }

    private static let waysOut = """
        Please review the fields above--they currently have other managers. Here
        are the ways you can resolve this warning:
        * If you intend to manage all of these fields, please re-run the apply
          command with the `--force-conflicts` flag.
        * If you do not intend to manage all of the fields, please edit your
          manifest to remove references to the fields that should keep their
          current managers.
        * You may co-own fields by updating your manifest to match the existing
          value; in this case, you'll become the manager if the other manager(s)
          stop managing the field (remove it from their configuration).
        See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts
        """
}

extension ServedResource {
    /// "apps/v1, Resource=deployments", as Go writes it.
    var resourceText: String { "\(self.group)/\(self.version), Resource=\(self.plural)" }
    /// "apps/v1, Kind=Deployment".
    var kindText: String { "\(self.group)/\(self.version), Kind=\(self.kind)" }
}

extension JSONValue {
    /// The value with the keys of every object in order, as Go marshals maps.
    var sorted: JSONValue {
        switch self {
        case .object(let object):
            .object(JSONObject(object.sorted { $0.key < $1.key }.map { ($0.key, $0.value.sorted) }))
        case .array(let elements): .array(elements.map(\.sorted))
        default: self
        }
    }
}
