internal import ClientSession
internal import Documents
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    /// - Parameter port: the only port to examine; nil for all, and for the Service's external address.
    func service(_ service: CoreV1.Service, port: CoreV1.ServicePort? = nil) async -> Cause? {
        guard service.spec.type != .externalName else { return nil }
        guard !service.spec.selector.isEmpty else {
            guard let slices = await self.slices(of: service) else { return nil }
            guard slices.allSatisfy(\.endpoints.isEmpty) else { return Self.unmatchedPort(of: service, in: slices) }
            if let deletion = await Blame(self.evidence).deletion(
                of: .init(ServedResource(CoreV1.Endpoints.self), service.key)
            ) {
                return Cause(service, .noEndpoints, message: "it has no endpoints", causes: [deletion])
            }
            return Cause(
                service,
                .noEndpoints,
                message: "it has neither a selector nor endpoints",
                fix: ["set", "selector", service.shortTitle, "KEY=VALUE"]
            )
        }
        guard let pods = await self.backends(of: service) else { return nil }
        guard !pods.isEmpty else { return await self.emptySelection(of: service) }
        let ready = pods.filter { $0.isReady || service.spec.publishNotReadyAddresses }
        guard !ready.isEmpty else {
            return Cause(service, .noReadyPods, message: "none of its pods is ready", causes: await self.pods(pods))
        }
        // The pods of one owner are alike.
        let samples = Dictionary(grouping: ready) { $0.ownerUIDs.first ?? $0.uid }.values.map { $0[0] }.sorted {
            $0.name < $1.name
        }.prefix(Self.podsMax)
        for (place, entry) in service.spec.ports.enumerated() where port == nil || port == entry {
            var failures: [(pod: CoreV1.Pod, cause: Cause)] = []
            for pod in samples {
                if let cause = await self.target(of: entry, at: place, service: service, pod: pod) {
                    failures.append((pod, cause))
                }
            }
            if failures.count == samples.count { return failures[0].cause }
            // A pod that lacks a named port gets no connections.
            guard let stray = failures.first(where: { $0.pod.portNumber(entry.targetPort) != nil })?.pod else {
                continue
            }
            let selector = service.spec.selector.labelTexts.joined(separator: ",")
            let message =
                "some connections fail: its selector \(selector) also matches \(stray.title), "
                + "which does not listen on its targetPort \(entry.targetPort)"
            return Cause(
                service,
                .selectorTooWide,
                message: message,
                fix: ["set", "selector", service.shortTitle, "KEY=VALUE"]
            )
        }
        guard port == nil, service.spec.type == .loadBalancer,
            service.status.loadBalancer.ingress.isEmpty
        else { return nil }
        let advice = service.spec.loadBalancerClass?.nonEmpty.map {
            ": install the one for its loadBalancerClass \($0), or create the Service without that field"
        }
        return Cause(
            service,
            .noAddress,
            message: "no load balancer has given it an address" + (advice ?? ""),
            details: [await self.evidence.event(about: service) ?? ""]
        )
    }

    /// Returns the cause if the endpoints that somebody has written lack a port of their Service.
    private static func unmatchedPort(of service: CoreV1.Service, in slices: [DiscoveryV1.EndpointSlice]) -> Cause? {
        let names = slices.flatMap(\.ports).map { $0.name ?? "" }
        guard !service.isHeadless, let port = service.spec.ports.first(where: { !names.contains($0.name) })
        else { return nil }
        let message =
            "its port \(port.port) has the name \"\(port.name)\", but its endpoints' are named \(names.distinct)"
        return Cause(service, .endpointPortMissing, message: message)
    }

    func slices(of service: CoreV1.Service) async -> [DiscoveryV1.EndpointSlice]? {
        await self.evidence.list(DiscoveryV1.EndpointSlice.self, in: service.namespace)?.filter {
            $0.metadata.labels[DiscoveryV1.EndpointSlice.serviceNameLabel] == service.name
        }
    }

    /// Returns the active pods that a Service selects; nil if they cannot be read.
    func backends(of service: CoreV1.Service) async -> [CoreV1.Pod]? {
        let selector = service.spec.selector
        return await self.evidence.list(CoreV1.Pod.self, in: service.namespace)?.filter {
            !selector.isEmpty && $0.metadata.hasLabels(selector) && $0.isActive
        }
    }

    private func emptySelection(of service: CoreV1.Service) async -> Cause? {
        let selector = service.spec.selector
        let types = ["deployments", "statefulsets", "daemonsets"]
        func isSelected(_ workload: Manifest) -> Bool {
            workload.asDeployment.spec.template.metadata.hasLabels(selector)
        }
        for type in types {
            guard let owner = await self.evidence.list(type, in: service.namespace)?.first(where: isSelected) else {
                continue
            }
            // A sleeping workload is well: the next connection wakes it.
            let wakes = service.wakesOnRequest
            if wakes, owner.asDeployment.spec.replicas == 0 { return nil }
            let cause = await self.cause(of: owner)
            // A scan leaves out a DaemonSet that suits no node, and so its Service.
            if cause == nil, type == "daemonsets", !self.isThorough { return nil }
            let idle = Cause(
                owner,
                .scaledToZero,
                message: "it wants no pods",
                fix: type == "daemonsets" ? nil : ["scale", owner.shortTitle, "--replicas=1"]
            )
            return Cause(service, .noPods, message: "it has no pods", causes: [cause ?? idle])
        }
        for type in types {
            guard let owner = await self.evidence.deleted(type, in: service.namespace).first(where: isSelected),
                let deletion = await Blame(self.evidence).deletion(of: .init(owner.resource, owner.key))
            else { continue }
            return Cause(service, .noPods, message: "it has no pods", causes: [deletion])
        }
        let pods = await self.evidence.list(CoreV1.Pod.self, in: service.namespace) ?? []
        let similar = pods.lazy.compactMap { selector.corrected(after: $0.metadata.labels) }.first
        let wanted = selector.labelTexts.joined(separator: ",")
        let present = pods.filter(\.isActive).prefix(Self.podsMax).map { pod in
            pod.metadata.labels.filter { !$0.key.hasSuffix("-hash") }.labelTexts.joined(separator: ",")
        }
        return Cause(
            service,
            .selectorMatchesNothing,
            message: "no pod has the labels of its selector, \(wanted)" + Self.guess(similar),
            details: similar == nil
                ? present.filter { !$0.isEmpty }.distinct.prefix(3).map { "there are pods with \($0)" } : [],
            fix: ["set", "selector", service.shortTitle, similar ?? "KEY=VALUE"]
        )
    }

    private func target(of entry: CoreV1.ServicePort, at place: Int, service: CoreV1.Service, pod: CoreV1.Pod) async
        -> Cause?
    {
        let target = entry.targetPort
        let pointer = "/spec/ports/\(place)/targetPort"
        guard let number = pod.portNumber(target) else {
            let declared = pod.containerPorts.map { Int64($0.containerPort) }
            let fix = service.setting(pointer, to: declared.count == 1 ? .integer(declared[0]) : "PORT")
            return Cause(service, .wrongTargetPort, message: "its pods have no port named \(target)", fix: fix)
        }
        if target.isString, let port = pod.containerPorts.first(where: { $0.name == target.strVal }),
            port.protocol != entry.protocol
        {
            let message = "its port is for \(entry.protocol), but its pods' port \(target) is for \(port.protocol)"
            let fix = service.setting("/spec/ports/\(place)/protocol", to: .string(port.protocol.rawValue))
            return Cause(service, .wrongTargetPort, message: message, fix: fix)
        }
        let isDeclared = pod.containerPorts.contains { $0.containerPort == number }
        // The clients of a headless Service connect to the pods directly, at any port.
        guard entry.protocol == .tcp, !service.isHeadless, self.isThorough || !isDeclared,
            let (cause, open) = await self.closed(port: number, of: pod)
        else { return nil }
        guard !open.isEmpty else {
            return Cause(service, .refused, message: "its pods refuse connections", causes: [cause])
        }
        let message =
            "its targetPort is \(number), but \(pod.title) listens on "
            + open.map(\.description).joined(separator: ", ")
        return Cause(
            service,
            .wrongTargetPort,
            message: message,
            fix: service.setting(pointer, to: open.count == 1 ? .integer(open[0]) : "PORT")
        )
    }

    /// Returns the cause if a pod is known not to accept connections at a TCP port, and the ports that might be meant.
    func closed(port: Int64, of pod: CoreV1.Pod) async -> (cause: Cause, open: [Int64])? {
        guard let listeners = await self.evidence.listeners(in: pod) else { return nil }
        let open = Set(listeners.filter { !$0.isLoopback }.map(\.port))
        guard !open.contains(port) else { return nil }
        guard listeners.contains(where: { $0.port == port }) else {
            return (Cause(pod, .nobodyListens, message: "nothing listens on its port \(port)"), open.sorted())
        }
        return (
            Cause(
                pod,
                .listensOnLoopback,
                message: "it listens on port \(port) of localhost only; make it listen on 0.0.0.0"
            ), []
        )
    }

    func ingress(_ ingress: NetworkingV1.Ingress) async -> Cause? {
        let namespace = ingress.namespace
        let edit = ["edit", ingress.shortTitle]
        let paths = ingress.spec.rules.compactMap(\.http).flatMap(\.paths)
        let backends = [ingress.spec.defaultBackend?.service] + paths.map(\.backend.service)
        var causes = [Cause]()
        var known = Set<NetworkingV1.IngressServiceBackend>()
        for case let backend? in backends where known.insert(backend).inserted {
            let name = backend.name
            let wanted = backend.port.name.nonEmpty ?? "\(backend.port.number)"
            if await self.evidence.lacks("services", name, in: namespace) {
                return Cause(
                    ingress,
                    .serviceMissing,
                    message: "there is no Service \(name)"
                        + Self.guess(await self.evidence.similar("services", to: name, in: namespace)),
                    fix: edit,
                    culprit: .init(type: "services", name: name, namespace: namespace)
                )
            }
            guard let service = await self.evidence.object(CoreV1.Service.self, name, in: namespace),
                service.spec.type != .externalName
            else { continue }
            guard let port = service.servicePort(wanted) else {
                return Cause(
                    ingress,
                    .servicePortMissing,
                    message: "\(service.title) has \(service.lack(ofPort: wanted))",
                    fix: edit
                )
            }
            if let cause = await self.service(service, port: port) { causes.append(cause) }
            if let cause = await self.policy(against: ingress, service: service, port: port) { causes.append(cause) }
        }
        if let chain = Self.chain(ingress, .backendUnwell, message: "a backend does not answer", to: causes) {
            return chain
        }
        for name in ingress.spec.tls.compactMap(\.secretName.nonEmpty)
        where await self.evidence.lacks("secrets", name, in: namespace) {
            return Cause(
                ingress,
                .secretMissing,
                message: "there is no Secret \(name) with its certificate",
                fix: ["create", "secret", "tls", "--cert=FILE", "--key=FILE", "--", name],
                culprit: .init(type: "secrets", name: name, namespace: namespace)
            )
        }
        guard ingress.status.loadBalancer.ingress.isEmpty else {
            if let cause = await self.refusedAnnotations(of: ingress) { return cause }
            return await self.warning(about: ingress)
        }
        return await self.lackOfAddress(of: ingress)
    }

    /// Returns the controller's last warning, unless what it misses is there by now.
    private func warning(about ingress: NetworkingV1.Ingress) async -> Cause? {
        guard let warning = await self.evidence.event(about: ingress) else { return nil }
        let message = "its controller has lately warned about it"
        let edit = ["edit", ingress.shortTitle]
        var cause = Cause(ingress, .warned, message: message, details: [warning], fix: edit)
        func key(between start: String, _ end: String) -> (namespace: String, name: String)? {
            guard warning.contains(end), let parts = warning.between(start, end)?.parts("/") else { return nil }
            return parts.count == 2 ? (parts[0], parts[1]) : nil
        }
        if let (namespace, name) = key(between: "the Service ", " needs the annotation") {
            let annotation = IngressNames.sharingAnnotation
            let own = ingress.namespace ?? ""
            let service = await self.evidence.object(CoreV1.Service.self, name, in: namespace)
            let guests = service?.metadata.annotations[annotation]?.parts(",").map(\.trimmed) ?? []
            guard !guests.contains(own), !guests.contains("*") else { return nil }
            let value = (guests + [own]).joined(separator: ",")
            cause.fix = ["-n", namespace, "annotate", "--overwrite", "service/\(name)", "\(annotation)=\(value)"]
        } else if warning.hasSuffix(" does not exist") {
            // Its own Services and Secrets have been found by now, but not the Secret of the default certificate.
            guard let (namespace, name) = key(between: "the Secret ", " does not exist"),
                await self.evidence.lacks("secrets", name, in: namespace)
            else { return nil }
            cause.fix = ["-n", namespace, "create", "secret", "tls", "--cert=FILE", "--key=FILE", "--", name]
        }
        return cause
    }

    private func lackOfAddress(of ingress: NetworkingV1.Ingress) async -> Cause {
        let name = ingress.spec.ingressClassName
        let advice = "for Martlet to serve it, create the class with spec.controller: \(IngressNames.controller)"
        if let name, let controller = await self.evidence.object(NetworkingV1.IngressClass.self, name)?.spec.controller,
            controller != IngressNames.controller
        {
            return Cause(
                ingress,
                .noAddress,
                message: "its class \(name) belongs to \(controller), which has given it no address",
                details: [
                    await self.evidence.event(about: ingress) ?? "if that controller is gone, delete the class; "
                        + advice
                ]
            )
        }
        if let name, await self.evidence.lacks("ingressclasses", name) {
            // With another class, it would lose ingress-nginx's defaults.
            let other =
                name.contains("nginx")
                ? nil : await self.evidence.list(NetworkingV1.IngressClass.self)?.first?.metadata.name
            return Cause(
                ingress,
                .ingressClassMissing,
                message: "there is no IngressClass \(name)",
                details: [advice],
                fix: other.map { ingress.setting("/spec/ingressClassName", to: .string($0)) }
            )
        }
        return Cause(
            ingress,
            .noAddress,
            message: "no ingress controller has given it an address",
            details: [await self.evidence.event(about: ingress) ?? ""]
        )
    }
}

extension CoreV1.Service {
    /// Returns the port of a number or name.
    func servicePort(_ wanted: String, transport: String = "TCP") -> CoreV1.ServicePort? {
        self.spec.ports.first { $0.protocol.rawValue == transport && ("\($0.port)" == wanted || $0.name == wanted) }
    }

    /// Words that the Service lacks a port: "no port 81; it has 80/TCP".
    func lack(ofPort wanted: String) -> String {
        let ports = self.spec.ports.map(\.numberAndProtocol)
        return "no port \(wanted); it has \(ports.joined(separator: ", ").nonEmpty ?? "none")"
    }
}

extension CoreV1.Service {
    var isHeadless: Bool { self.spec.clusterIP == "None" }
}
