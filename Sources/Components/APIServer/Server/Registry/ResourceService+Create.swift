internal import APIRules
internal import Core
internal import KubernetesAPI

extension ResourceService {
    /// Maximum attempts to generate a free name from `generateName`.
    private static let generatedNamesMax = 8

    /// POST of an object.
    func create(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        guard call.name.isEmpty else { throw StatusError.methodNotAllowed }
        let body = try await RequestBody.decode(call.request, of: call.definition)
        return encoder.response(try encoder.encode(try await self.create(body, call)), status: 201)
    }

    /// Creates an object from what a client sent, in the version it was sent in.
    func create(_ sent: Message, _ call: ResourceCall) async throws -> Message {
        var object = sent
        try call.placeInNamespace(&object)
        Self.clearSystemFields(&object.objectMeta)
        ObjectRules.deduplicateOwners(of: &object, call)
        ObjectRules.setDefaults(&object)
        try FieldTracking(call, now: self.clock.now()).create(&object)
        ObjectPreparation.deferInheritedLabels(of: &object, sent: sent)
        return try await self.store(object, call)
    }

    /// Creates a complete object, in the version it was sent in.
    func store(_ sent: Message, _ call: ResourceCall) async throws -> Message {
        var object = VersionConversion.convert(sent, to: call.storedSchema)
        object.objectMeta.uid = ""
        object.objectMeta.creationTimestamp = MetaV1.ObjectMeta().creationTimestamp
        // As in Kubernetes, mutating admission comes before the name, the UID and all that follows from them.
        var attributes = AdmissionAttributes(operation: .create, call: call, object: object, isDryRun: call.isDryRun())
        try await self.admission.mutate(&attributes)
        try call.placeInNamespace(&attributes.object)
        let prefix = attributes.object.objectMeta.generateName
        guard attributes.name.isEmpty, !prefix.isEmpty else { return try await self.createOnce(attributes) }
        for _ in 1...Self.generatedNamesMax {
            attributes.object.objectMeta.name = Self.generatedName(prefix, self.makeNameSuffix())
            do {
                return try await self.createOnce(attributes)
            } catch let error as StatusError where error.reason == .alreadyExists {
                continue
            }
        }
        throw StatusError.generateNameConflict(call.groupResource, attributes.name)
    }

    private func createOnce(_ mutated: AdmissionAttributes) async throws -> Message {
        var attributes = mutated
        let call = attributes.call
        attributes.object.objectMeta.resourceVersion = ""
        self.stampCreation(&attributes.object.objectMeta)
        let strategy = call.codec.definition.strategy
        ObjectRules.reset(&attributes.object, from: nil, call.codec.definition, subresource: "")
        if let generation = strategy.initialGeneration { attributes.object.objectMeta.generation = generation }
        ObjectPreparation.create(&attributes.object, self.features)
        do {
            try await self.admission.complete(&attributes)
            try ObjectRules.validateCreate(attributes.object, call, features: self.features)
            attributes.warnOfObject()
            try await self.admission.validate(&attributes)
            return try await self.objects(of: call).create(attributes.object, isDryRun: attributes.isDryRun)
        } catch {
            await self.admission.undo(attributes)
            throw error
        }
    }

    private func stampCreation(_ meta: inout MetaV1.ObjectMeta) {
        meta.uid = self.makeUID()
        meta.creationTimestamp = MetaV1.Time(self.clock.now())
        Self.clearSystemFields(&meta)
    }

    private static func clearSystemFields(_ meta: inout MetaV1.ObjectMeta) {
        meta.deletionTimestamp = nil
        meta.deletionGracePeriodSeconds = nil
        meta.selfLink = ""
    }

    /// Appends a suffix to a `generateName` prefix, which is truncated so that the name has at most 63 bytes.
    private static func generatedName(_ base: String, _ suffix: String) -> String {
        String(decoding: base.utf8.prefix(63 - suffix.utf8.count), as: UTF8.self) + suffix
    }
}
