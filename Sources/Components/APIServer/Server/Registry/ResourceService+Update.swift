internal import APIRules
internal import Core
internal import KubernetesAPI

extension ResourceService {
    /// PUT of an object.
    func update(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        var sent = try await RequestBody.decode(call.request, of: call.definition)
        try call.placeAtPath(&sent)
        do {
            let updated = try await self.change(call) { current in
                try call.requireUID(sent.objectMeta.uid, stored: current.objectMeta.uid)
                return sent
            }
            return encoder.response(try encoder.encode(updated))
        } catch let error as StatusError where Self.isAbsence(error, call) {
            guard call.codec.definition.strategy.allowsCreateOnUpdate else { throw error }
            try call.requireUID(sent.objectMeta.uid, stored: "")
            let created = try await self.create(sent, call)
            return encoder.response(try encoder.encode(created), status: 201)
        }
    }

    /// True if the error is NotFound for the object itself, not for a referenced object or a subresource.
    static func isAbsence(_ error: StatusError, _ call: ResourceCall) -> Bool {
        error.reason == .notFound && call.subresource.isEmpty && error.status.details?.name == call.name
            && error.status.details?.kind == call.definition.plural
    }

    /// Updates an object or its subresource with `edit`, which works on the requested version.
    func change(_ call: ResourceCall, _ edit: (Message) async throws -> Message) async throws -> Message {
        try await self.rewrite(call) { served in
            var edited = try await edit(served)
            ObjectRules.deduplicateOwners(of: &edited, call)
            // Defaulted fields also belong to the writer.
            ObjectRules.setDefaults(&edited)
            PodSubresources.confine(&edited, to: call.subresource, of: served)
            try FieldTracking(call, now: self.clock.now()).update(&edited, from: served)
            return edited
        }
    }

    /// Updates an object like `change`, but `edit` itself sets the defaults and updates the managed fields.
    func rewrite(
        _ call: ResourceCall,
        isAdmitted: Bool = false,
        _ edit: (Message) async throws -> Message
    ) async throws -> Message {
        let admission = isAdmitted ? AdmissionChain(steps: []) : self.admission
        let isDryRun = call.isDryRun()
        var attempt: AdmissionAttributes?
        do {
            let outcome = try await self.objects(of: call)
                .update(namespace: call.namespace, name: call.name, isDryRun: isDryRun) { old in
                    // Another write came first, so the allocations of the previous attempt are released.
                    if let lost = attempt { await admission.undo(lost) }
                    attempt = nil
                    let edited = try await edit(call.served(old))
                    let object = VersionConversion.convert(edited, to: call.storedSchema)
                    return try await self.step(
                        from: old,
                        to: object,
                        call: call,
                        admission: admission,
                        isDryRun: isDryRun,
                        attempt: &attempt
                    )
                }
            if let attempt, !isDryRun { await self.settle(attempt, outcome: outcome, in: call) }
            // An update that removes the last finalizer is answered with the updated object.
            if case .deleted = outcome, let attempt { return attempt.object }
            return outcome.object
        } catch {
            if let attempt { await admission.undo(attempt) }
            throw error
        }
    }

    private func settle(_ attempt: AdmissionAttributes, outcome: ResourceStorage.Updated, in call: ResourceCall) async {
        switch outcome {
        case .written: await self.admission.settle(attempt)
        case .unchanged: await self.admission.undo(attempt)
        case .deleted(let object):
            await self.admission.undo(attempt)
            await self.release(object, call)
        }
    }

    /// Releases what a deleted object held, such as a Service's cluster IPs.
    func release(_ object: Message, _ call: ResourceCall) async {
        let call = call.withoutSubresource
        await self.admission.settle(
            AdmissionAttributes(operation: .delete, call: call, object: object, old: object, isDryRun: false)
        )
    }

    /// The change that results from an update after all rules have run.
    /// - Parameter attempt: is set to the admission attributes, even if this throws.
    private func step(
        from old: Message,
        to sent: Message,
        call: ResourceCall,
        admission: AdmissionChain,
        isDryRun: Bool,
        attempt: inout AdmissionAttributes?
    ) async throws -> ResourceStorage.Change {
        try Self.checkPreconditions(of: sent.objectMeta, against: old.objectMeta, in: call)
        var attributes = AdmissionAttributes(operation: .update, call: call, object: sent, old: old, isDryRun: isDryRun)
        self.prepareForUpdate(&attributes.object, from: old, in: call)
        Self.keepTimes(&attributes.object, old)
        // Admission sees a client's update that changes nothing, too; the server's own come every few seconds.
        if call.user == Self.user, attributes.object == old, old.objectMeta.deletionTimestamp == nil { return .none }
        defer { attempt = attributes }
        try await admission.mutate(&attributes)
        // A webhook may write no more than the client: no status through the object, no spec through its status.
        if attributes.reinvocation.hasMutated { self.prepareForUpdate(&attributes.object, from: old, in: call) }
        try await admission.complete(&attributes)
        if call.subresource != "status",
            ObjectRules.bumpsGeneration(attributes.object, from: old, call.codec.definition)
        {
            attributes.object.objectMeta.generation = old.objectMeta.generation.plus(1)
        }
        try ObjectRules.validateUpdate(attributes.object, from: old, call, features: self.features)
        attributes.warnOfObject()
        try await admission.validate(&attributes)
        if Self.isReadyToGo(attributes.object) { return .delete }
        Self.keepTimes(&attributes.object, old)
        return .write(attributes.object)
    }

    private func prepareForUpdate(_ object: inout Message, from old: Message, in call: ResourceCall) {
        ObjectRules.reset(&object, from: old, call.codec.definition, subresource: call.subresource)
        Self.keepSystemFields(&object, old)
        ObjectPreparation.update(&object, from: old, subresource: call.subresource, self.features)
    }

    /// Restores the timestamps of managed fields if nothing else differs, so that the write is a no-op. They can differ
    /// because a value may be sent in another form than it is stored in.
    private static func keepTimes(_ object: inout Message, _ old: Message) {
        var same = object
        same.objectMeta.managedFields = old.objectMeta.managedFields
        guard same == old, object != old,
            Self.withoutTimes(object.objectMeta.managedFields) == Self.withoutTimes(old.objectMeta.managedFields)
        else { return }
        object = same
    }

    private static func withoutTimes(_ entries: [MetaV1.ManagedFieldsEntry]) -> Set<MetaV1.ManagedFieldsEntry> {
        Set(
            entries.map { entry in
                var entry = entry
                entry.time = nil
                return entry
            }
        )
    }

    private static func checkPreconditions(
        of sent: MetaV1.ObjectMeta,
        against old: MetaV1.ObjectMeta,
        in call: ResourceCall
    ) throws {
        if sent.resourceVersion.isEmpty || sent.resourceVersion == "0" {
            guard call.codec.definition.strategy.allowsUnconditionalUpdate else {
                let error = FieldError.invalid(
                    "metadata.resourceVersion",
                    .integer(0),
                    "must be specified for an update"
                )
                let resource = GroupKind(group: call.definition.group, kind: call.definition.plural)
                throw StatusError.invalid(resource, call.name, [error])
            }
        } else if sent.resourceVersion != old.resourceVersion {
            throw StatusError.conflict(call.groupResource, call.name, StatusError.modified)
        }
    }

    /// Copies system-managed fields from the stored object where the client omitted them or may not change them.
    private static func keepSystemFields(_ object: inout Message, _ old: Message) {
        var meta = object.objectMeta
        let oldMeta = old.objectMeta
        meta.resourceVersion = oldMeta.resourceVersion
        meta.generation = oldMeta.generation
        meta.selfLink = oldMeta.selfLink
        if meta.uid.isEmpty { meta.uid = oldMeta.uid }
        meta.creationTimestamp = oldMeta.creationTimestamp
        meta.deletionTimestamp = oldMeta.deletionTimestamp ?? meta.deletionTimestamp
        meta.deletionGracePeriodSeconds = oldMeta.deletionGracePeriodSeconds ?? meta.deletionGracePeriodSeconds
        object.objectMeta = meta
    }

    /// True if deletion was requested and nothing blocks it any longer.
    static func isReadyToGo(_ object: Message) -> Bool {
        let meta = object.objectMeta
        guard meta.deletionTimestamp != nil, meta.finalizers.isEmpty else { return false }
        if let namespace = object.as(CoreV1.Namespace.self), !namespace.spec.finalizers.isEmpty { return false }
        return (meta.deletionGracePeriodSeconds ?? 0) == 0
    }
}
