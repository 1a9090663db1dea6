internal import Core
internal import KubernetesAPI
internal import Logging
internal import Store

extension ResourceService {
    /// Kinds whose deletion answers with the object rather than with a `Status`.
    private static let kindsReturned: Set<String> = [
        "Pod", "PodTemplate", "PersistentVolume", "PersistentVolumeClaim", "ResourceQuota", "Service",
        "ServiceAccount", "StorageClass", "VolumeAttachment", "CSINode", "CSIDriver",
        "DeviceClass", "DeviceTaintRule", "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice",
    ]

    /// DELETE of one object.
    func delete(_ call: ResourceCall, _ encoder: ObjectEncoder, authorizer: any Authorizer) async throws
        -> ServerResponse
    {
        let request = try await DeletionRequest(call.request)
        if request.isUnsafe {
            let deletion = UnsafeDeletion(store: self.store, authorizer: authorizer)
            return encoder.response(
                encoder.bytes(try await deletion.delete(call, isDryRun: request.isDryRun).underlying)
            )
        }
        if call.storedSchema == BatchV1.Job.schema, request.propagation == nil, request.orphansDependents == nil {
            call.request.notes.warn(
                "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to "
                    + "remove them or set propagationPolicy=Orphan to suppress this warning"
            )
        }
        let outcome = try await self.delete(call, request)
        if case .deleted(let object) = outcome, !Self.kindsReturned.contains(call.definition.kind) {
            return encoder.response(encoder.bytes(Self.success(object, call).underlying))
        }
        var status = 200
        if case .deleted = outcome {} else if request.orphansDependents == false { status = 202 }
        return encoder.response(try encoder.encode(outcome.object), status: status)
    }

    /// - Parameter isAdmitted: true if admission has already run on the request that causes the deletion.
    @discardableResult
    func delete(
        _ call: ResourceCall,
        _ request: DeletionRequest,
        isAdmitted: Bool = false
    ) async throws -> ResourceStorage.Updated {
        let strategy = call.codec.definition.strategy
        var outcome: ResourceStorage.Updated
        do {
            outcome = try await self.objects(of: call)
                .update(namespace: call.namespace, name: call.name, isDryRun: request.isDryRun) { object in
                    try Self.check(request, object: object, in: call)
                    guard !DeletionPlan.isPending(object, request: request, strategy: strategy) else { return .none }
                    if !isAdmitted { try await self.admitDeletion(of: object, call, request) }
                    return DeletionPlan.change(object, request: request, strategy: strategy, now: self.clock.now())
                }
        } catch let error as StoreError where error.isOfClosedValue(request) {
            return try await self.deleteClosed(call, request, isAdmitted: isAdmitted)
        }
        if case .written(let marked) = outcome, DeletionPlan.isOver(marked, strategy) {
            outcome = .deleted(request.isDryRun ? marked : try await self.remove(marked, call))
        }
        if case .deleted(let object) = outcome, !request.isDryRun { await self.release(object, call) }
        return outcome
    }

    /// Deletes a marked object whose grace period is over. It is not an error if the object is already gone.
    private func remove(_ marked: Message, _ call: ResourceCall) async throws -> Message {
        let strategy = call.codec.definition.strategy
        do {
            let outcome = try await self.objects(of: call)
                .update(namespace: call.namespace, name: call.name) { object in
                    let isSame = object.objectMeta.uid == marked.objectMeta.uid
                    return isSame && DeletionPlan.isOver(object, strategy) ? .delete : .none
                }
            if case .deleted(let object) = outcome { return object }
        } catch let error as StatusError where error.reason == .notFound {
            // The object is already gone, as intended.
        }
        return marked
    }

    /// Deletes an object that is damaged or whose encryption key is lost. Only its name is known, so neither finalizers
    /// nor a grace period apply. Kubernetes does this only as an `UnsafeDeletion`.
    private func deleteClosed(
        _ call: ResourceCall,
        _ request: DeletionRequest,
        isAdmitted: Bool
    ) async throws -> ResourceStorage.Updated {
        var object = Message(call.codec.definition.schema)
        object.objectMeta.namespace = call.namespace
        object.objectMeta.name = call.name
        if !isAdmitted { try await self.admitDeletion(of: object, call, request) }
        if !request.isDryRun {
            let key = call.codec.keys.key(namespace: call.namespace, name: call.name)
            _ = try await self.store.delete(key, expectedModRevision: nil)
        }
        return .deleted(object)
    }

    private func admitDeletion(of object: Message, _ call: ResourceCall, _ request: DeletionRequest) async throws {
        var attributes = AdmissionAttributes(
            operation: .delete,
            call: call,
            object: object,
            old: object,
            isDryRun: request.isDryRun
        )
        attributes.deletion = request.options
        // The period that the object is given, whether or not the client named it.
        if let grace = DeletionPlan.gracePeriod(of: object, request: request, strategy: call.codec.definition.strategy)
        {
            attributes.deletion.gracePeriodSeconds = grace
        }
        try await self.admission.admit(&attributes)
        try await self.admission.validate(&attributes)
    }

    /// Checks a deletion's preconditions on the object's UID and resource version.
    static func check(_ request: DeletionRequest, object: Message, in call: ResourceCall) throws {
        let meta = object.objectMeta
        let properties = [
            ("UID", request.preconditionUID, meta.uid, "deleted and then recreated"),
            ("ResourceVersion", request.preconditionResourceVersion, meta.resourceVersion, "modified"),
        ]
        for (name, wanted, found, fate) in properties {
            guard let wanted, wanted != found else { continue }
            // Kubernetes has separate deletion code, with different messages, for these two kinds.
            let leads = ["Namespace": "Precondition", "CustomResourceDefinition": "precondition"]
            if let lead = leads[call.definition.kind] {
                let cause = "\(lead) failed: \(name) in precondition: \(wanted), \(name) in object meta: \(found)"
                throw StatusError.conflict(call.groupResource, call.name, cause)
            }
            let kind = GroupResource(group: call.definition.group, resource: call.definition.kind)
            let cause =
                "the \(name) in the precondition (\(wanted)) does not match the \(name) in record (\(found)). "
                + "The object might have been \(fate)"
            throw StatusError.conflict(kind, call.name, cause)
        }
    }

    private static func success(_ object: Message, _ call: ResourceCall) -> MetaV1.Status {
        MetaV1.Status {
            $0.status = "Success"
            $0.details = MetaV1.StatusDetails {
                $0.name = call.name
                $0.group = call.definition.group
                $0.kind = call.definition.plural
                $0.uid = object.objectMeta.uid
            }
        }
    }

    /// DELETE of a collection: each object as if it were deleted alone; one that is gone meanwhile is no failure.
    func deleteCollection(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        let request = try await DeletionRequest(call.request)
        guard !request.isUnsafe else {
            let error = UnsafeDeletion.error(
                "is not allowed with DELETECOLLECTION, try again after removing the option"
            )
            throw WriteQuery.invalid("DeleteOptions", [error])
        }
        let options = try ListQuery(call.query)
        var reader = ObjectReader(
            call: call,
            selector: try ObjectSelector(call),
            objects: self.objects(of: call),
            options: options
        )
        let first = try await reader.next()
        let rest = reader
        // All names are read before the first deletion, after which a full store soon drops their revision.
        var names: [(namespace: String, name: String)] = []
        var batch = first
        while !batch.isEmpty {
            names += try batch.map { try call.codec.decodeMetadata($0).objectMeta }.map { ($0.namespace, $0.name) }
            batch = try await reader.next()
        }
        for (namespace, name) in names {
            do {
                try await self.delete(call.addressed(toNamespace: namespace, name: name), request)
            } catch let error as StatusError where error.reason == .notFound {
                continue
            }
        }
        return await self.response(listingDeleted: first, followedBy: rest, encoder)
    }

    /// Reads deleted objects once more at their former revision, so that they are never all in memory. If that is no
    /// longer possible, the answer is the `Status` that the API's description promises.
    private func response(listingDeleted first: [StoredValue], followedBy rest: ObjectReader, _ encoder: ObjectEncoder)
        async -> ServerResponse
    {
        let uncached = ListEncoder(encoder: encoder, cache: ListCache(budget: CacheBudget.Share(bytesMax: 0)))
        do {
            // A failure must show before the response has begun.
            var rest = rest
            let second = try await rest.next()
            return try await self.response(listing: first + second, followedBy: rest, uncached)
        } catch {
            self.logger.warning("could not list a deleted collection", metadata: [LogKey.error: "\(error)"])
            return encoder.response(encoder.bytes(MetaV1.Status { $0.status = "Success" }.underlying))
        }
    }
}

extension StoreError {
    /// True if an object unreadable with this error is to be deleted without reading it: when it is damaged or its
    /// encryption key is permanently lost, but never if the request has preconditions.
    fileprivate func isOfClosedValue(_ request: DeletionRequest) -> Bool {
        guard request.options.preconditions == nil else { return false }
        return self.code == .damaged || (self.cause is EncryptionError && self.isOfLostKey)
    }
}
