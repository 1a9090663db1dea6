internal import APIRules
internal import Core
internal import Documents
internal import KubernetesAPI

/// The number of replicas of a workload as an object of its own, the same for every kind.
struct ScaleEndpoint: Sendable {
    let service: ResourceService

    func respond(_ call: ResourceCall, verb: Verb, representation: Representation) async throws -> ServerResponse {
        let encoder = self.service.encoder(call, representation)
        switch verb {
        case .get:
            let object = try await self.service.objects(of: call).get(namespace: call.namespace, name: call.name)
            let scale = try Self.scale(of: object, call).underlying
            guard case .table(let include) = representation.form else { return encoder.response(encoder.bytes(scale)) }
            let metadata = MetaV1.ListMeta { $0.resourceVersion = scale.objectMeta.resourceVersion }
            let table = Table(of: scale.schema, include: include, now: self.service.clock.now())
            return encoder.response(MessageBytes.finish(table.json([scale], metadata: metadata), representation))
        case .update:
            let body = try await RequestBody.decode(call.request, as: AutoscalingV1.Scale.schema)
            var sent = AutoscalingV1.Scale(underlying: body)
            try call.placeAtPath(&sent.underlying)
            let updated = try await self.set(call) { current in
                try call.requireUID(sent.metadata.uid, stored: current.metadata.uid)
                return sent
            }
            return encoder.response(encoder.bytes(updated.underlying))
        case .patch where ApplyPatch.isMeant(by: call.request):
            let patch = try await ApplyPatch(call.request)
            let updated = try await self.apply(patch, call)
            return encoder.response(encoder.bytes(updated.underlying))
        case .patch:
            let patch = try await RequestedPatch.read(call.request)
            let updated = try await self.set(call) { current in
                AutoscalingV1.Scale(underlying: try patch.apply(to: current.underlying, call))
            }
            return encoder.response(encoder.bytes(updated.underlying))
        case .create, .delete, .deletecollection, .list, .watch: throw StatusError.methodNotAllowed
        }
    }

    private func set(
        _ call: ResourceCall,
        _ edit: (AutoscalingV1.Scale) throws -> AutoscalingV1.Scale
    ) async throws -> AutoscalingV1.Scale {
        let main = call.withoutSubresource
        let tracking = FieldTracking(call, now: self.service.clock.now())
        let key = tracking.key(.update, manager: try tracking.managerName())
        let updated = try await self.service.rewrite(main, isAdmitted: true) { object in
            let old = try Self.scale(of: object, call)
            let new = try await self.admitted(try edit(old), from: old, call)
            var changed = try Self.setting(new, in: object, call)
            if new.spec.replicas != old.spec.replicas, var managers = try? tracking.managers(of: object) {
                Self.fields(call).noteUpdate(to: new.spec.replicas, by: key, in: &managers)
                changed.objectMeta.managedFields = managers.entries
            }
            return changed
        }
        return try Self.scale(of: updated, call)
    }

    private func admitted(
        _ scale: AutoscalingV1.Scale,
        from old: AutoscalingV1.Scale,
        _ call: ResourceCall
    ) async throws -> AutoscalingV1.Scale {
        try await self.service.admitted(scale, from: old, call, isDryRun: call.isDryRun())
    }

    /// Performs server-side apply on the Scale, which shares the workload's managed fields for the replica count.
    private func apply(_ patch: ApplyPatch, _ call: ResourceCall) async throws -> AutoscalingV1.Scale {
        let main = call.withoutSubresource
        let tracking = FieldTracking(call, now: self.service.clock.now())
        let updated = try await self.service.rewrite(main, isAdmitted: true) { object in
            let shared = Self.fields(call)
            var managers = try tracking.managers(of: object)
            var scale = try Self.scale(of: object, call).underlying
            scale.objectMeta.managedFields = shared.managers(of: managers).entries
            var applied = try tracking.apply(patch, to: scale)
            try call.placeAtPath(&applied)
            shared.note(try tracking.managers(of: applied), in: &managers)
            let old = AutoscalingV1.Scale(underlying: scale)
            let admitted = try await self.admitted(AutoscalingV1.Scale(underlying: applied), from: old, call)
            var changed = try Self.setting(admitted, in: object, call)
            changed.objectMeta.managedFields = managers.entries
            return changed
        }
        return try Self.scale(of: updated, call)
    }

    private static func fields(_ call: ResourceCall) -> ScaleFields {
        ScaleFields(
            parentVersion: call.definition.apiVersion,
            replicas: call.definition.custom?.scale?.specReplicas ?? ["spec", "replicas"]
        )
    }

    private static func setting(
        _ scale: AutoscalingV1.Scale,
        in object: Message,
        _ call: ResourceCall
    ) throws -> Message {
        try Self.check(scale, call)
        var object = object
        object.objectMeta.resourceVersion = scale.metadata.resourceVersion
        if let paths = call.definition.custom?.scale, var custom = object.unstructured {
            custom.set(.integer(Int64(scale.spec.replicas)), at: paths.specReplicas)
            return custom.underlying
        }
        MessagePath(object.schema, "spec.replicas")?.set(.int(Int64(scale.spec.replicas)), in: &object)
        return object
    }

    private static func check(_ scale: AutoscalingV1.Scale, _ call: ResourceCall) throws {
        guard scale.spec.replicas >= 0 else {
            throw StatusError.invalid(
                GroupKind(group: "autoscaling", kind: "Scale"),
                call.name,
                [
                    .invalid(
                        "spec.replicas",
                        .integer(scale.spec.replicas),
                        "must be greater than or equal to 0"
                    )
                ]
            )
        }
    }

    private static func scale(of object: Message, _ call: ResourceCall) throws -> AutoscalingV1.Scale {
        var scale = AutoscalingV1.Scale(of: object.objectMeta)
        if let paths = call.definition.custom?.scale, let custom = object.unstructured {
            guard let replicas = custom.value(at: paths.specReplicas)?.integer else {
                let path = "." + paths.specReplicas.joined(separator: ".")
                throw StatusError.internalError("the spec replicas field \"\(path)\" does not exist")
            }
            scale.spec.replicas = Int32(truncatingIfNeeded: replicas)
            scale.status.replicas = Int32(truncatingIfNeeded: custom.value(at: paths.statusReplicas)?.integer ?? 0)
            scale.status.selector = paths.selector.flatMap { custom.value(at: $0)?.string } ?? ""
            return scale
        }
        func number(_ path: String) -> Int32 {
            guard case .int(let value) = MessagePath(object.schema, path)?.value(in: object) else { return 0 }
            return Int32(truncatingIfNeeded: value)
        }
        scale.spec.replicas = number("spec.replicas")
        scale.status.replicas = number("status.replicas")
        scale.status.selector = try Self.selector(of: object)
        return scale
    }

    private static func selector(of object: Message) throws -> String {
        switch MessagePath(object.schema, "spec.selector")?.value(in: object) {
        case .message(let selector):
            return try LabelSelector(MetaV1.LabelSelector(underlying: selector)).description
        case .map(let labels):
            return try LabelSelector(matchLabels: labels.dictionary { String($0) }).description
        default: return ""
        }
    }
}

extension AutoscalingV1.Scale {
    /// The scale of an object that bears this metadata.
    fileprivate init(of meta: MetaV1.ObjectMeta) {
        self.init {
            $0.metadata.name = meta.name
            $0.metadata.namespace = meta.namespace
            $0.metadata.uid = meta.uid
            $0.metadata.resourceVersion = meta.resourceVersion
            $0.metadata.creationTimestamp = meta.creationTimestamp
        }
    }
}
