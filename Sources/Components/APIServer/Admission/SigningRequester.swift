internal import Core
internal import KubernetesAPI

/// Records on a CSR who requested it and when it was decided, ignoring the values that clients send.
struct SigningRequester: AdmissionStep {
    private static let decisions: [CertificatesV1.RequestConditionType] = [.approved, .denied]

    let clock: any WallClock

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.object.schema == CertificatesV1.CertificateSigningRequest.schema else { return }
        switch (attributes.operation, attributes.subresource) {
        case (.create, ""): self.noteUser(&attributes)
        case (.update, "status"), (.update, "approval"):
            guard let old = attributes.old?.as(CertificatesV1.CertificateSigningRequest.self) else { return }
            let keeps = attributes.subresource == "status"
            attributes.edit(CertificatesV1.CertificateSigningRequest.self) {
                if keeps { Self.keepDecisions(&$0.status.conditions, old.status.conditions) }
                self.noteTimes(&$0.status.conditions, old.status.conditions)
            }
        default: return
        }
    }

    private func noteUser(_ attributes: inout AdmissionAttributes) {
        let user = attributes.call.user
        attributes.edit(CertificatesV1.CertificateSigningRequest.self) {
            $0.spec.username = user.name
            $0.spec.uid = user.uid
            $0.spec.groups = user.groups
            $0.spec.extra = user.extra.dictionary { values in CertificatesV1.ExtraValue { $0.items = values } }
            $0.status = CertificatesV1.CertificateSigningRequestStatus()
        }
    }

    /// Restores the `Approved` and `Denied` conditions, which a signer may not change.
    private static func keepDecisions(
        _ conditions: inout [CertificatesV1.CertificateSigningRequestCondition],
        _ old: [CertificatesV1.CertificateSigningRequestCondition]
    ) {
        for type in Self.decisions {
            let places = conditions.indices.filter { conditions[$0].type == type }
            let known = old.filter { $0.type == type }
            guard places.count == known.count else { continue }
            for (place, condition) in zip(places, known) { conditions[place] = condition }
        }
    }

    private func noteTimes(
        _ conditions: inout [CertificatesV1.CertificateSigningRequestCondition],
        _ old: [CertificatesV1.CertificateSigningRequestCondition]
    ) {
        let now = MetaV1.Time(self.clock.now())
        for index in conditions.indices {
            let condition = conditions[index]
            if condition.lastUpdateTime == .zero { conditions[index].lastUpdateTime = now }
            guard condition.lastTransitionTime == .zero else { continue }
            let known = old.first {
                $0.type == condition.type && $0.status == condition.status && $0.lastTransitionTime != .zero
            }
            conditions[index].lastTransitionTime = known?.lastTransitionTime ?? now
        }
    }
}
