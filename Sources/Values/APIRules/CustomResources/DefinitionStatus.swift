package import Core
package import KubernetesAPI
internal import Wire

/// The status of a CRD: whether its names are accepted and whether it is established.
package enum DefinitionStatus {
    /// The finalizer that keeps a CRD until its custom resources are deleted.
    package static let finalizer = "customresourcecleanup.apiextensions.k8s.io"

    /// Returns a CRD's status after checking its names for conflicts with the other CRDs.
    package static func accepting(
        _ definition: APIExtensionsV1.CustomResourceDefinition,
        among others: [APIExtensionsV1.CustomResourceDefinition],
        now: Instant
    ) -> APIExtensionsV1.CustomResourceDefinitionStatus {
        let taken = Taken(others.filter { $0.spec.group == definition.spec.group }.map(\.status.acceptedNames))
        var result = definition
        let (names, conflict) = Self.names(definition, taken)
        result.status.acceptedNames = names
        if let conflict {
            result.set(.namesAccepted, status: .false, reason: conflict.reason, message: conflict.message, now: now)
        } else {
            result.set(.namesAccepted, status: .true, reason: "NoConflicts", message: "no conflicts found", now: now)
        }
        if conflict == nil || definition.isTrue(.established) {
            let message = "the initial names have been accepted"
            result.set(.established, status: .true, reason: "InitialNamesAccepted", message: message, now: now)
        } else {
            result.set(
                .established,
                status: .false,
                reason: "NotAccepted",
                message: "not all names are accepted",
                now: now
            )
        }
        if let (status, reason, message) = APIApproval(definition)?.condition {
            result.set(
                .kubernetesAPIApprovalPolicyConformant,
                status: status,
                reason: reason,
                message: message,
                now: now
            )
        }
        return result.status
    }

    /// Adds the finalizer and the `Terminating` condition to a CRD whose deletion begins.
    package static func markForDeletion(_ definition: inout APIExtensionsV1.CustomResourceDefinition, now: Instant) {
        guard definition.metadata.deletionTimestamp == nil else { return }
        if !definition.metadata.finalizers.contains(Self.finalizer) {
            definition.metadata.finalizers.append(Self.finalizer)
        }
        let message = "CustomResourceDefinition marked for deletion; CustomResource deletion will occur soon"
        definition.set(.terminating, status: .true, reason: "InstanceDeletionPending", message: message, now: now)
    }

    /// Adds the CRD's storage version to `status.storedVersions`.
    static func noteStoredVersion(_ definition: inout APIExtensionsV1.CustomResourceDefinition) {
        guard let stored = definition.spec.versions.first(where: \.storage)?.name,
            !definition.status.storedVersions.contains(stored)
        else { return }
        definition.status.storedVersions.append(stored)
    }

    /// The names that have been accepted for other CRDs.
    private struct Taken {
        var resources: TextSet = []
        var kinds: TextSet = []

        init(_ names: [APIExtensionsV1.CustomResourceDefinitionNames]) {
            for names in names {
                self.resources.formUnion([names.plural, names.singular] + names.shortNames)
                self.kinds.formUnion([names.kind, names.listKind])
            }
        }
    }

    private static func names(
        _ definition: APIExtensionsV1.CustomResourceDefinition,
        _ taken: Taken
    ) -> (names: APIExtensionsV1.CustomResourceDefinitionNames, conflict: (reason: String, message: String)?) {
        let wanted = definition.spec.names
        var names = definition.status.acceptedNames
        var conflict: (reason: String, message: String)?
        func isFree(_ name: String, accepted: String, others: TextSet, reason: String) -> Bool {
            guard name != accepted, others.contains(name) else { return true }
            conflict = (reason, "\(GoSyntax.quoted(name)) is already in use")
            return false
        }
        if isFree(wanted.plural, accepted: names.plural, others: taken.resources, reason: "PluralConflict") {
            names.plural = wanted.plural
        }
        if isFree(wanted.singular, accepted: names.singular, others: taken.resources, reason: "SingularConflict") {
            names.singular = wanted.singular
        }
        let refused = wanted.shortNames.filter { !names.shortNames.contains($0) && taken.resources.contains($0) }
        if refused.isEmpty {
            names.shortNames = wanted.shortNames
        } else {
            let texts = refused.map { "\(GoSyntax.quoted($0)) is already in use" }
            let message = texts.count == 1 ? texts[0] : "[\(texts.joined(separator: ", "))]"
            conflict = ("ShortNamesConflict", message)
        }
        if isFree(wanted.kind, accepted: names.kind, others: taken.kinds, reason: "KindConflict") {
            names.kind = wanted.kind
        }
        if isFree(wanted.listKind, accepted: names.listKind, others: taken.kinds, reason: "ListKindConflict") {
            names.listKind = wanted.listKind
        }
        names.categories = wanted.categories
        return (names, conflict)
    }
}

extension APIExtensionsV1.CustomResourceDefinition {
    /// Sets a condition. Its transition time changes only if its status does.
    package mutating func set(
        _ type: APIExtensionsV1.CustomResourceDefinitionConditionType,
        status: MetaV1.ConditionStatus,
        reason: String,
        message: String,
        now: Instant
    ) {
        let place = self.status.conditions.firstIndex { $0.type == type }
        let known = place.map { self.status.conditions[$0] }
        let condition = APIExtensionsV1.CustomResourceDefinitionCondition {
            $0.type = type
            $0.status = status
            $0.reason = reason
            $0.message = message
            $0.lastTransitionTime = known?.status == status ? known?.lastTransitionTime ?? .zero : MetaV1.Time(now)
        }
        if let place {
            self.status.conditions[place] = condition
        } else {
            self.status.conditions.append(condition)
        }
    }
}
