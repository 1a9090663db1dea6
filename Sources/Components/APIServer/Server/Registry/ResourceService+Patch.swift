internal import KubernetesAPI

extension ResourceService {
    /// PATCH of an object. A patch that names no resource version is applied to the newest state, however often that
    /// changes meanwhile.
    func patch(_ call: ResourceCall, _ encoder: ObjectEncoder) async throws -> ServerResponse {
        if ApplyPatch.isMeant(by: call.request) { return try await self.apply(call, encoder) }
        let patch = try await RequestedPatch.read(call.request, of: call.definition)
        let updated = try await self.change(call) { try patch.apply(to: $0, call) }
        return encoder.response(try encoder.encode(updated))
    }
}
