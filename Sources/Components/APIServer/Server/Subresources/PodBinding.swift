internal import APIRules
internal import Core
internal import KubernetesAPI

/// Assigns a pod to a node: what a scheduler does.
struct PodBinding: Sendable {
    let service: ResourceService

    /// Admits a Binding and applies it. Its labels and annotations are copied to the pod.
    func bind(_ asked: CoreV1.Binding, _ call: ResourceCall) async throws {
        let binding = try await self.service.admitted(asked, call, isDryRun: call.isDryRun())
        let name = binding.metadata.name
        // The request was authorized for the pod of its path.
        guard name == call.name else {
            throw StatusError.badRequest("name in URL does not match name in Binding object")
        }
        try Self.check(PodBindingRules.errors(binding), name: name)
        let podCall = try self.service.internalCall(
            CoreV1.Pod.self,
            namespace: call.namespace,
            name: name,
            for: call.request
        )
        let isDryRun = call.isDryRun()
        _ = try await self.service.objects(of: podCall)
            .update(namespace: call.namespace, name: name, isDryRun: isDryRun) { object in
                try podCall.requireUID(binding.metadata.uid, stored: object.objectMeta.uid)
                let version = binding.metadata.resourceVersion
                try podCall.require("ResourceVersion", version, stored: object.objectMeta.resourceVersion)
                let old = CoreV1.Pod(underlying: object)
                let pod = try self.assign(old, by: binding, name: name)
                if pod.metadata.annotations != old.metadata.annotations {
                    let errors = Validation.update(
                        pod.underlying,
                        from: object,
                        podCall.definition,
                        subresource: "binding"
                    )
                    // Kubernetes names no object in this error.
                    try Self.check(errors, name: "")
                }
                return .write(pod.underlying)
            }
    }

    private static func check(_ errors: [FieldError], name: String) throws {
        guard errors.isEmpty else { throw StatusError.invalid(GroupKind(group: "", kind: "Binding"), name, errors) }
    }

    private func assign(_ pod: CoreV1.Pod, by binding: CoreV1.Binding, name: String) throws -> CoreV1.Pod {
        func refuse(_ cause: String) -> StatusError {
            .conflict(GroupResource(group: "", resource: "pods/binding"), name, cause)
        }
        if pod.metadata.deletionTimestamp != nil {
            throw refuse("pod \(name) is being deleted, cannot be assigned to a host")
        }
        if !pod.spec.nodeName.isEmpty {
            throw refuse("pod \(name) is already assigned to node \"\(pod.spec.nodeName)\"")
        }
        if !pod.spec.schedulingGates.isEmpty { throw refuse("pod \(name) has non-empty .spec.schedulingGates") }
        var pod = pod
        pod.spec.nodeName = binding.target.name
        for (key, value) in binding.metadata.annotations { pod.metadata.annotations[key] = value }
        if self.service.features.has(.podTopologyLabelsAdmission), !binding.metadata.labels.isEmpty {
            pod.metadata.labels.merge(binding.metadata.labels) { $1 }
        }
        pod.status.nominatedNodeName = ""
        pod.status.conditions.removeAll { $0.type == .podScheduled }
        pod.status.conditions.append(
            CoreV1.PodCondition {
                $0.type = .podScheduled
                $0.status = .true
                $0.lastTransitionTime = MetaV1.Time(self.service.clock.now())
            }
        )
        return pod
    }
}
