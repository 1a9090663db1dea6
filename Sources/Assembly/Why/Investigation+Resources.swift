internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    private static let deviceShortage = "cannot allocate all claims"

    /// Returns the cause if a pod lacks something although it is ready: a healthy device, or its new size.
    static func resources(of pod: CoreV1.Pod) -> Cause? {
        let devices = pod.status.containerStatuses.flatMap(\.allocatedResourcesStatus).flatMap(\.resources)
        guard let device = devices.first(where: { $0.health == .unhealthy }) else { return Self.resize(of: pod) }
        let message = "its device \(device.resourceID) is unhealthy"
        return Cause(pod, .deviceUnhealthy, message: message, details: [device.message ?? ""])
    }

    /// Returns the cause if a pod's node cannot prepare its devices, which it does before it makes the sandbox.
    func deviceSetup(of pod: CoreV1.Pod) async -> Cause? {
        guard pod.condition(.podReadyToStartContainers).status != .true,
            let failure = await self.evidence.event("FailedPrepareDynamicResources", about: pod)
        else { return nil }
        let message = "its devices cannot be set up; check their driver on the node \(pod.spec.nodeName)"
        return Cause(pod, .deviceSetupFails, message: message, details: [failure])
    }

    /// Returns the cause if a pod does not get the resources that its spec has been changed to.
    static func resize(of pod: CoreV1.Pod) -> Cause? {
        let pending = pod.condition(.podResizePending)
        let progress = pod.condition(.podResizeInProgress)
        let node = pod.spec.nodeName
        guard pending.status == .true else {
            guard progress.reason == "Error" else { return nil }
            return Cause(pod, .resizeFails, message: "its resize has failed", details: [progress.message])
        }
        let isInfeasible = pending.reason == "Infeasible"
        return Cause(
            pod,
            isInfeasible ? .resizeInfeasible : .resizeDeferred,
            message: isInfeasible
                ? "its resize is impossible on the node \(node), so it keeps its former resources"
                : "its resize waits for room on the node \(node); ask for less, or move other pods away",
            details: [pending.message],
            fix: ["edit", pod.shortTitle, "--subresource=resize"]
        )
    }

    /// Returns the cause if a pod cannot be scheduled for want of devices.
    func devices(of pod: CoreV1.Pod) async -> Cause? {
        for entry in pod.spec.resourceClaims {
            let made = pod.status.resourceClaimStatuses.first { $0.name == entry.name }
            let claim = made?.resourceClaimName ?? entry.resourceClaimName ?? ""
            let kind = claim.isEmpty ? "ResourceClaimTemplate" : "ResourceClaim"
            let name = claim.nonEmpty ?? entry.resourceClaimTemplateName ?? ""
            let type = kind.lowercased() + "s"
            if await self.evidence.lacks(type, name, in: pod.namespace) {
                let guess = Self.guess(await self.evidence.similar(type, to: name, in: pod.namespace))
                return Cause(pod, .claimMissing, message: "there is no \(kind) named \(name)\(guess)")
            }
            guard let object = await self.evidence.object("resourceclaims", claim, in: pod.namespace),
                let cause = await self.resourceClaim(object)
            else { continue }
            return Cause(pod, .unschedulable, message: "it waits for devices", causes: [cause])
        }
        // Devices that are asked for as extended resources have no claim yet.
        let verdict = pod.schedulerVerdict
        guard verdict.contains(Self.deviceShortage) else { return nil }
        let message = await "no node has enough free devices for it" + self.taintHint()
        return Cause(pod, .noFreeDevices, message: message, details: [verdict])
    }

    /// Returns the cause if a ResourceClaim cannot be allocated. One that only waits for its first pod has none.
    func resourceClaim(_ claim: Manifest) async -> Cause? {
        let typed = ResourceV1.ResourceClaim(viewing: claim.json)
        guard typed.status.allocation == nil else { return nil }
        let requests = typed.spec.devices.requests
        var classes = requests.flatMap {
            [$0.exactly?.deviceClassName ?? ""] + $0.firstAvailable.map(\.deviceClassName)
        }
        // A server that has only v1beta1 names the class in the request itself.
        classes += ResourceV1beta1.ResourceClaim(viewing: claim.json).spec.devices.requests.map(\.deviceClassName)
        for name in classes.compactMap(\.nonEmpty) where await self.evidence.lacks("deviceclasses", name) {
            let guess = Self.guess(await self.evidence.similar("deviceclasses", to: name))
            return Cause(claim, .deviceClassMissing, message: "there is no DeviceClass \(name)\(guess)")
        }
        let slices = await self.evidence.list("resourceslices")
        if !requests.isEmpty, slices?.isEmpty == true {
            return Cause(claim, .noDevices, message: "no driver has published a device; install one, or check it")
        }
        let users = await self.evidence.list(CoreV1.Pod.self, in: claim.namespace)?.filter { pod in
            pod.spec.resourceClaims.contains { $0.resourceClaimName == claim.name }
                || pod.status.resourceClaimStatuses.contains { $0.resourceClaimName == claim.name }
        }
        let verdicts = users?.map(\.schedulerVerdict)
        guard let verdict = verdicts?.first(where: { $0.contains(Self.deviceShortage) }) else { return nil }
        let message =
            "no node has enough free devices for the claims of its pod; compare their selectors and counts with "
            + "`\(ClientProgram.name) get resourceslices -o yaml`"
        return Cause(claim, .noFreeDevices, message: await message + self.taintHint(), details: [verdict])
    }

    /// Returns a sentence that names the objects whose taints keep claims away from devices; empty if there are none.
    private func taintHint() async -> String {
        let slices = await self.servedObjects("resourceslices").map { ResourceV1.ResourceSlice(viewing: $0.json) }
        let rules = await self.servedObjects("devicetaintrules").map { ResourceV1.DeviceTaintRule(viewing: $0.json) }
        let tainting = rules.filter { rule in
            slices.lazy.map(\.spec).contains { slice in
                slice.devices.contains {
                    rule.taint(driver: slice.driver, pool: slice.pool.name, device: $0.name)?.repels == true
                }
            }
        }
        let tainted = slices.filter { $0.spec.devices.flatMap(\.taints).contains(where: \.repels) }
        let titles = tainting.map { Manifest($0).shortTitle } + tainted.map { Manifest($0).shortTitle }
        return titles.isEmpty ? "" : ". The cause may be the device taints of \(titles.abridged)"
    }

    /// Returns the objects of a type that a cluster need not have, and whose absence is therefore no gap.
    private func servedObjects(_ type: String) async -> [Manifest] {
        guard self.evidence.resource(named: type) != nil else { return [] }
        return await self.evidence.list(type) ?? []
    }
}
