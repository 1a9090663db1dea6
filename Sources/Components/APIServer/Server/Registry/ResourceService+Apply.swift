internal import APIRules
internal import Core
internal import KubernetesAPI

extension ResourceService {
    /// Maximum attempts of an apply when the object is concurrently created or deleted.
    private static let applyAttemptsMax = 8

    /// PATCH of an object by server-side apply, which makes the object where there is none.
    func apply(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        let patch = try await ApplyPatch(call.request)
        for attempt in 1... {
            do {
                let updated = try await self.rewrite(call) { current in
                    let tracking = FieldTracking(call, now: self.clock.now())
                    var applied = try tracking.apply(patch, to: current)
                    try call.placeAtPath(&applied)
                    ObjectRules.setDefaults(&applied)
                    return applied
                }
                return encoder.response(try encoder.encode(updated))
            } catch let error as StatusError where Self.isAbsence(error, call) {
                do {
                    let created = try await self.create(applying: patch, call)
                    return encoder.response(try encoder.encode(created), status: 201)
                } catch let error as StatusError where error.reason == .alreadyExists {
                    guard attempt < Self.applyAttemptsMax else { throw error }
                }
            }
        }
        throw StatusError.internalError("too many conflicts with concurrent creates and deletes")
    }

    private func create(applying patch: ApplyPatch, _ call: ResourceCall) async throws -> Message {
        let tracking = FieldTracking(call, now: self.clock.now())
        var object = try tracking.apply(patch, to: call.definition.emptyObject)
        let meta = object.objectMeta
        guard meta.uid.isEmpty else {
            throw StatusError.conflict(
                call.groupResource,
                call.name,
                "uid mismatch: the provided object specified uid \(meta.uid), and no existing object was found"
            )
        }
        try call.placeAtPath(&object)
        let sent = object
        ObjectRules.setDefaults(&object)
        ObjectPreparation.deferInheritedLabels(of: &object, sent: sent)
        return try await self.store(object, call)
    }
}
