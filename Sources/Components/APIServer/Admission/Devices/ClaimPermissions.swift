internal import Core
internal import KubernetesAPI

/// Guards the parts of ResourceClaims that need more than the right to write them: admin access (KEP-5018), the
/// allocation, and the status of each driver's devices. Kubernetes reports all of these as invalid fields.
struct ClaimPermissions: AdmissionStep {
    private static let adminLabel = "resource.kubernetes.io/admin-access"

    let stored: StoredObjects
    let authorizer: any Authorizer
    let features: FeatureGates

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        let claim = attributes.object.as(ResourceV1.ResourceClaim.self)
        guard let spec = claim?.spec ?? attributes.object(as: ResourceV1.ResourceClaimTemplate.self)?.spec.spec else {
            return
        }
        var errors: [FieldError] = []
        if attributes.operation == .create {
            let index = spec.devices.requests.firstIndex { $0.exactly?.adminAccess == true }
            errors = try await self.adminErrors(at: index, of: "spec.devices.requests", attributes)
        } else if attributes.subresource == "status", let new = claim?.status,
            let old = attributes.old?.as(ResourceV1.ResourceClaim.self)?.status
        {
            // An allocation cannot change, so it is checked only when it is made.
            let results = old.allocation == nil ? new.allocation?.devices.results : nil
            let index = results?.firstIndex { $0.adminAccess == true }
            errors = try await self.adminErrors(at: index, of: "status.allocation.devices.results", attributes)
            if self.features.has(.draGranularStatusAuthorization) {
                let request = AuthorizationRequest(attributes.call.request)
                errors += try await self.bindingErrors(new, from: old, request)
                errors += try await self.driverErrors(new, from: old, request)
            }
        }
        if !errors.isEmpty { throw StatusError.invalid(attributes.definition.groupKind, attributes.name, errors) }
    }

    /// - Parameter index: the first entry of the list that has admin access; nil if none has.
    private func adminErrors(at index: Int?, of list: FieldPath, _ attributes: AdmissionAttributes) async throws
        -> [FieldError]
    {
        guard let index else { return [] }
        let namespace = try await self.stored.find(CoreV1.Namespace.self, name: attributes.namespace)
        guard namespace?.metadata.labels[Self.adminLabel] != "true" else { return [] }
        let detail = "admin access to devices requires the `\(Self.adminLabel): true` label on the containing namespace"
        return [.forbidden(list.index(index).child("adminAccess"), detail)]
    }

    private func bindingErrors(
        _ new: ResourceV1.ResourceClaimStatus,
        from old: ResourceV1.ResourceClaimStatus,
        _ request: AuthorizationRequest
    ) async throws -> [FieldError] {
        guard new.allocation != old.allocation || new.reservedFor != old.reservedFor else { return [] }
        var question = request
        question.subresource = "binding"
        question.namespace = ""
        question.name = ""
        guard let denial = try await self.denial(of: question, verbs: [request.verb]) else { return [] }
        let needed = "resource=\"resourceclaims/binding\", verb=\"\(request.verb)\" permission: \(denial)"
        return [.forbidden("status.allocation", "changing status.allocation or status.reservedFor requires \(needed)")]
    }

    private func driverErrors(
        _ new: ResourceV1.ResourceClaimStatus,
        from old: ResourceV1.ResourceClaimStatus,
        _ request: AuthorizationRequest
    ) async throws -> [FieldError] {
        guard let allocation = new.allocation else { return [] }
        var verbs = ["arbitrary-node:\(request.verb)"]
        if Self.runs(request.user, onNodeOf: allocation) { verbs.insert("associated-node:\(request.verb)", at: 0) }
        let changed = Set(Set(new.devices).symmetricDifference(old.devices).map(\.driver))
        var errors: [FieldError] = []
        // Validation refuses the drivers that have no device here, of which a request could name very many.
        for driver in changed.intersection(allocation.devices.results.prefix(ResourceClaims.devicesMax).map(\.driver))
            .sorted()
        {
            var question = request
            question.subresource = "driver"
            question.name = driver
            guard let denial = try await self.denial(of: question, verbs: verbs) else { continue }
            let needed = "resource=\"resourceclaims/driver\", verb=\"[\(verbs.joined(separator: " "))]\" permission"
            errors.append(.forbidden("status.devices", "changing status.devices requires \(needed): \(denial)"))
        }
        return errors
    }

    /// The message for the first verb; nil if any of the verbs is allowed.
    private func denial(of request: AuthorizationRequest, verbs: [String]) async throws -> String? {
        var question = request
        var message = String?.none
        for verb in verbs {
            question.verb = verb
            let decision = try await self.authorizer.decide(question)
            if decision.isAllowed { return nil }
            message = message ?? question.forbidden(decision.reason).status.message
        }
        return message
    }

    /// True if the user is the service account of a pod on the one node that the allocation is for.
    private static func runs(_ user: User, onNodeOf allocation: ResourceV1.AllocationResult) -> Bool {
        guard user.name.utf8.starts(with: "system:serviceaccount:".utf8),
            let nodes = user.extra["authentication.kubernetes.io/node-name"], nodes.count == 1
        else { return false }
        let field = CoreV1.NodeSelectorRequirement {
            $0.key = "metadata.name"
            $0.operator = .in
            $0.values = nodes
        }
        return allocation.nodeSelector?.nodeSelectorTerms == [CoreV1.NodeSelectorTerm { $0.matchFields = [field] }]
    }
}
