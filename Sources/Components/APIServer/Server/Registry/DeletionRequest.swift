internal import Documents
internal import KubernetesAPI

/// The delete options, from the body and query of a DELETE.
struct DeletionRequest: Sendable {
    /// The client's complete `DeleteOptions`, for admission.
    private(set) var options = MetaV1.DeleteOptions()
    var gracePeriodSeconds: Int64?
    var propagation: MetaV1.DeletionPropagation?
    /// The deprecated `orphanDependents` option.
    var orphansDependents: Bool?
    var preconditionUID: String?
    var preconditionResourceVersion: String?
    var isDryRun = false

    /// True if the client asks to delete an object that cannot be read.
    var isUnsafe: Bool { self.options.ignoreStoreReadErrorWithClusterBreakingPotential == true }

    init() {}

    init(_ request: ServerRequest) async throws {
        let bytes = try await request.body()
        var options = MetaV1.DeleteOptions()
        if !bytes.isEmpty {
            let encoding = try RequestBody.encoding(request)
            options = MetaV1.DeleteOptions(underlying: try Self.decode(bytes, encoding: encoding, query: request.query))
        } else {
            try Self.read(request.query, into: &options)
        }
        self.options = options
        self.gracePeriodSeconds = options.gracePeriodSeconds
        self.orphansDependents = options.orphanDependents
        self.preconditionUID = options.preconditions?.uid
        self.preconditionResourceVersion = options.preconditions?.resourceVersion
        let dryRun = options.dryRun + request.query.dryRun
        self.isDryRun = WriteQuery.isDryRun(dryRun)
        self.propagation = options.propagationPolicy
        let errors =
            self.propagationErrors(options.propagationPolicy) + WriteQuery.dryRunErrors(dryRun) + self.unsafeErrors
        guard errors.isEmpty else { throw WriteQuery.invalid("DeleteOptions", errors) }
    }

    /// Clients send the options as `meta.k8s.io/v1`, as `v1`, or in the version of the resource.
    private static func decode(
        _ bytes: [UInt8],
        encoding: Representation.Encoding,
        query: QueryParameters
    ) throws -> Message {
        let schema = MetaV1.DeleteOptions.schema
        guard encoding == .protobuf else {
            guard var value = (try? JSONParser.parse(bytes))?.object else {
                return try RequestBody.decode(bytes, encoding: encoding, as: schema, query: query).object
            }
            value["apiVersion"] = nil
            try RequestBody.checkCost(of: .object(value))
            return try JSONBody.decode(.object(value), as: schema, query: query).object
        }
        guard let envelope = StoredEnvelope(bytes) else { return try ProtobufBody.decode(bytes, as: schema) }
        return try ProtobufBody.message(bytes[envelope.raw], as: schema)
    }

    private static func read(_ query: QueryParameters, into options: inout MetaV1.DeleteOptions) throws {
        options.gracePeriodSeconds = try query.integer("gracePeriodSeconds")
        if query["uid"] != nil || query["resourceVersion"] != nil {
            options.preconditions = MetaV1.Preconditions {
                $0.uid = query["uid"]
                $0.resourceVersion = query["resourceVersion"]
            }
        }
        options.propagationPolicy = query["propagationPolicy"].map(MetaV1.DeletionPropagation.init(rawValue:))
        options.orphanDependents = query.optionalFlag("orphanDependents") ?? options.orphanDependents
        options.ignoreStoreReadErrorWithClusterBreakingPotential = query.optionalFlag(UnsafeDeletion.option)
    }

    /// The errors for options that make no sense without knowing the object.
    private var unsafeErrors: [FieldError] {
        guard self.isUnsafe else { return [] }
        let others = [
            ("propagationPolicy", self.propagation != nil), ("orphanDependents", self.orphansDependents != nil),
            ("gracePeriodSeconds", self.gracePeriodSeconds != nil),
            ("preconditions", self.options.preconditions != nil),
        ]
        return others.filter(\.1).map { UnsafeDeletion.error("cannot be set together with .\($0.0)") }
    }

    private func propagationErrors(_ policy: MetaV1.DeletionPropagation?) -> [FieldError] {
        guard let policy else { return [] }
        var errors: [FieldError] = []
        if self.orphansDependents != nil {
            errors.append(
                .invalid("propagationPolicy", policy, "orphanDependents and deletionPropagation cannot be both set")
            )
        }
        if ![.foreground, .background, .orphan].contains(policy) {
            errors.append(
                .notSupported("propagationPolicy", policy.rawValue, ["Foreground", "Background", "Orphan", "nil"])
            )
        }
        return errors
    }
}
