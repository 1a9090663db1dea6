internal import APIRules
internal import Documents
internal import KubernetesAPI

/// The objects in the files of a `staticManifestsDir`, with their defaults. Each is valid, and has a reserved name of
/// its own. As they must work without the store, none refers to an object of the API.
struct ManifestObjects {
    private let kinds: [MessageSchema]
    private let features: FeatureGates
    private var found: [(object: Message, path: String)] = []

    /// Reads the webhook configurations of one kind. Throws an error that names the file or the object.
    static func hooks<Configuration: TypedMessage>(
        in files: ManifestFiles,
        features: FeatureGates,
        _ list: ([Configuration]) -> [WebhookHook]
    ) throws -> [WebhookHook] {
        let hooks = list(try Self(files, kinds: [Configuration.schema], features: features).all(Configuration.self))
        guard let hook = hooks.first(where: { $0.client.service != nil }) else { return hooks }
        throw ConfigurationError(
            description: "webhook \(GoSyntax.quoted(hook.name)) in \(GoSyntax.quoted(hook.configuration)): "
                + "clientConfig.service is not supported for static manifests; use clientConfig.url instead"
        )
    }

    /// Reads and compiles the policies of one kind, in the order of their names. Throws an error that names the file or
    /// the object.
    static func policies<Policy: AdmissionPolicy>(
        in files: ManifestFiles,
        features: FeatureGates
    ) throws -> [BoundPolicy<Policy>] {
        let objects = try Self(files, kinds: [Policy.schema, Policy.Binding.schema], features: features)
        let policies = objects.all(Policy.self).sorted { $0.metadata.name < $1.metadata.name }
        let bindings = objects.all(Policy.Binding.self)
        func unsupported(_ field: String, of kind: String, _ name: String) -> ConfigurationError {
            let text = "\(kind) \(GoSyntax.quoted(name)): \(field) is not supported for static manifests"
            return ConfigurationError(description: text)
        }
        if let policy = policies.first(where: { $0.spec.paramKind != nil }) {
            throw unsupported("spec.paramKind", of: Policy.schema.shortName, policy.metadata.name)
        }
        for binding in bindings {
            let name = binding.metadata.name
            guard binding.spec.paramRef == nil else { throw unsupported("spec.paramRef", of: "binding", name) }
            guard !policies.contains(where: { $0.metadata.name == binding.spec.policyName }) else { continue }
            throw ConfigurationError(
                description: "binding \(GoSyntax.quoted(name)) references policy "
                    + "\(GoSyntax.quoted(binding.spec.policyName)) which does not exist in the manifest directory"
            )
        }
        let programs = ProgramCache()
        return BoundPolicy.all(policies.map { CompiledPolicy($0, programs: programs) }, bindings: bindings)
    }

    private init(_ files: ManifestFiles, kinds: [MessageSchema], features: FeatureGates) throws {
        self.kinds = kinds
        self.features = features
        for (path, text) in files.files {
            do {
                for document in try YAMLReader.documents(Array(text.utf8)) where document != .null {
                    try self.add(document, from: path)
                }
            } catch {
                let cause = (error as? JSONError)?.message ?? (error as? YAMLError)?.message ?? "\(error)"
                throw ConfigurationError(description: "error loading \(path): \(cause)")
            }
        }
    }

    private func all<T: TypedMessage>(_ type: T.Type) -> [T] {
        self.found.compactMap { $0.object.as(type) }
    }

    /// Adds an object, or the items of a list.
    private mutating func add(_ document: JSONValue, from path: String) throws {
        let root = ConfigurationField(document)
        let kind = try root["kind"].requiredText()
        let apiVersion = try root["apiVersion"].requiredText()
        if apiVersion == "v1", kind == "List" {
            for item in try Self.items(of: root) { try self.add(item, from: path) }
            return
        }
        for schema in self.kinds where schema.apiVersion == apiVersion {
            if kind == schema.shortName { return try self.add(document, as: schema, from: path) }
            guard kind == schema.shortName + "List" else { continue }
            for item in try Self.items(of: root) { try self.add(item, as: schema, from: path) }
            return
        }
        let supported = self.kinds.map { "\($0.shortName) of \($0.apiVersion)" }.joined(separator: " and ")
        throw ConfigurationError(
            description: "unsupported resource type \(kind) of \(apiVersion): this directory is for \(supported)"
        )
    }

    private static func items(of list: ConfigurationField) throws -> [JSONValue] {
        try list.allow(["apiVersion", "kind", "metadata", "items"])
        return try list["items"].elements().compactMap(\.value)
    }

    private mutating func add(_ document: JSONValue, as schema: MessageSchema, from path: String) throws {
        var decoder = MessageJSONDecoder()
        var object = try decoder.decode(document, as: schema)
        guard decoder.unknownFields.isEmpty else {
            let fields = decoder.unknownFields.map { "unknown field \(GoSyntax.quoted($0))" }
            throw ConfigurationError(description: "strict decoding error: " + fields.joined(separator: ", "))
        }
        ObjectRules.setDefaults(&object)
        try self.validate(object)
        let name = object.objectMeta.name
        guard name.hasSuffix(ReservedAdmissionName.suffix) else {
            throw ConfigurationError(
                description: "\(GoSyntax.quoted(name)) must have a name ending with \"\(ReservedAdmissionName.suffix)\""
            )
        }
        if let earlier = self.found.first(where: { $0.object.schema == schema && $0.object.objectMeta.name == name }) {
            throw ConfigurationError(
                description: "duplicate name \(GoSyntax.quoted(name)) (previously seen in \(earlier.path))"
            )
        }
        self.found.append((object, path))
    }

    private func validate(_ object: Message) throws {
        guard let definition = ResourceRegistry.builtIn.resources.first(where: { $0.schema == object.schema }) else {
            preconditionFailure("webhook configurations, policies and bindings are built in")
        }
        let errors = Validation.create(object, definition, features: self.features)
        guard !errors.isEmpty else { return }
        let error = StatusError.invalid(definition.groupKind, object.objectMeta.name, errors)
        throw ConfigurationError(description: error.status.message)
    }
}
