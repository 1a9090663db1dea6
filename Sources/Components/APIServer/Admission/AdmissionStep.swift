/// One rule of admission.
protocol AdmissionStep: Sendable {
    /// True if the step also handles subresources that carry another kind: connect options, Scale, Binding, Eviction,
    /// TokenRequest.
    var seesParts: Bool { get }

    /// May change the object of a write, or refuse the write by throwing a `StatusError`.
    func admit(_ attributes: inout AdmissionAttributes) async throws

    /// May refuse the write once nothing changes the object any more and the object is known to be valid.
    func validate(_ attributes: inout AdmissionAttributes) async throws

    /// Releases what was allocated for a write that was not stored after all.
    func undo(_ attributes: AdmissionAttributes) async

    /// Releases what an object no longer holds, once the write is stored or the object is deleted.
    func settle(_ attributes: AdmissionAttributes) async
}

extension AdmissionStep {
    var seesParts: Bool { false }
    func admit(_ attributes: inout AdmissionAttributes) async throws {}
    func validate(_ attributes: inout AdmissionAttributes) async throws {}
    func undo(_ attributes: AdmissionAttributes) async {}
    func settle(_ attributes: AdmissionAttributes) async {}
}
