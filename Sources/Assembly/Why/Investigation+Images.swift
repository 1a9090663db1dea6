internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    /// Returns the cause if the image that a container waits for is that of a volume.
    func volumeImage(beside spec: CoreV1.Container, in pod: CoreV1.Pod, failure: String) async -> Cause? {
        let own = spec.image
        let images = [own] + pod.spec.volumes.compactMap { $0.volumeSource.image?.reference.nonEmpty }
        // One name may be part of another, so the longest counts.
        guard let image = images.filter({ failure.contains($0) }).max(by: { $0.utf8.count < $1.utf8.count }),
            image != own
        else { return nil }
        return Cause(
            pod,
            .volumeImageNotPulled,
            message: "the image \(image) of a volume cannot be pulled",
            details: [failure],
            fix: await self.change(["edit"], of: pod)
        )
    }

    /// Returns the cause if the pod's node has the image, as after an import, and only the pull policy is in the way.
    func needlessPull(of spec: CoreV1.Container, in pod: CoreV1.Pod, failure: String) async -> Cause? {
        guard spec.imagePullPolicy == .always,
            let node = await self.evidence.object(CoreV1.Node.self, pod.spec.nodeName)
        else { return nil }
        let image = spec.image
        let tagged = image.parts("/").last?.contains(":") == true ? image : image + ":latest"
        // Nodes list an image with its registry, which a pod may leave out.
        let names = node.status.images.flatMap(\.names)
        guard names.contains(where: { $0 == tagged || [tagged, "library/" + tagged].contains($0.cut(at: "/").tail) })
        else { return nil }
        var patch = JSONValue.object(JSONObject())
        let field = pod.spec.containers.contains(spec) ? "containers" : "initContainers"
        let template = await self.evidence.workload(of: pod).resource.kind == "CronJob" ? "spec.jobTemplate." : ""
        patch[at: "\(template)spec.template.spec.\(field)"] = [
            ["name": .string(spec.name), "imagePullPolicy": "IfNotPresent"]
        ]
        let origin = tagged.hasSuffix(":latest") ? ", the default for the tag latest," : ""
        return Cause(
            pod,
            .pullPolicyAlways,
            message: "its node has the image \(image), but imagePullPolicy: Always\(origin) needs the registry",
            details: [failure],
            fix: await self.change(["patch"], of: pod, "-p", patch.text)
        )
    }

    func image(_ image: String, of container: String, in pod: CoreV1.Pod, failure: String) async -> Cause {
        let workload = await self.evidence.workload(of: pod)
        func cause(_ reason: Cause.Reason, _ why: String, fix: [String]? = nil) -> Cause {
            let message = "the image \(image) cannot be pulled" + why
            var cause = Cause(pod, reason, message: message, details: [failure], fix: fix)
            if workload.resource.kind == "Job", fix?.first == "set" {
                cause.clues = [
                    "the fix covers only this pod; for its further pods, \(workload.shortTitle) must be made anew"
                ]
            }
            return cause
        }
        func says(_ texts: String...) -> Bool { texts.contains(where: failure.lowercased().contains) }
        let first = image.cut(at: "/")
        let registry = first.tail != nil && first.head.utf8.contains(where: ".:".utf8.contains) ? first.head : nil
        func login(_ name: String) -> [String] {
            ["create", "secret", "docker-registry"] + (registry.map { ["--docker-server=\($0)"] } ?? [])
                + ["--docker-username=USER", "--docker-password=PASSWORD", "--", name]
        }
        let secrets = pod.spec.imagePullSecrets.map(\.name)
        for name in secrets where await self.evidence.lacks("secrets", name, in: pod.namespace) {
            var missing = cause(.secretMissing, ", and there is no pull Secret \(name)", fix: login(name))
            missing.culprit = .init(type: "secrets", name: name, namespace: pod.namespace)
            return missing
        }
        // Trusting the worker is not suggested, since the holder of a join token may have made it.
        if failure.contains(" is not trusted: import it") {
            let message = "the image \(image) is only on untrusted workers; import it on a control plane"
            return Cause(pod, .imageNotTrusted, message: message, details: [failure])
        }
        // Only the namespace's own images are suggested, since others can put any image on a node.
        let running = await self.evidence.list(CoreV1.Pod.self, in: pod.namespace)?.filter(\.isReady) ?? []
        let similar = Spelling.similar(
            to: image,
            among: running.flatMap(\.spec.containers).map(\.image).filter { $0 != image }
        ).first
        let setImage = await self.change(["set", "image"], of: pod, "\(container)=\(similar ?? "IMAGE")")
        let node = "the node \(pod.spec.nodeName)"
        // The words are those of Martlet's runtime and of containerd.
        if says("is not trusted", "x509:", "speaks http,", "http response to https") {
            return cause(
                .registryNotTrusted,
                ": \(node) does not trust its registry; change the registry's settings there"
            )
        }
        if says("rate limited", "toomanyrequests", "too many requests") {
            return cause(.registryLimits, ": its registry limits the rate of pulls; log in, use a mirror, or wait")
        }
        if says("cannot reach", "does not answer", "dial tcp", "i/o timeout") {
            let why = ": \(node) cannot reach its registry; check the registry's name, and that node's DNS and proxy"
            return cause(.registryUnreachable, why + Self.guess(similar), fix: similar == nil ? nil : setImage)
        }
        if says("credentials", "unauthorized", "access denied", "403 forbidden"), similar == nil {
            guard let secret = secrets.first else {
                let why =
                    ": its registry wants a login, or has no such image. Name a Secret in imagePullSecrets"
                return cause(.loginMissing, why, fix: login("NAME"))
            }
            let why =
                ": the Secret \(secret) has no login that its registry accepts, or there is no such image. Check the "
                + "Secret's type, the registry's name and port in it, and the password"
            return cause(.loginRefused, why)
        }
        return cause(.imageNotPulled, Self.guess(similar), fix: setImage)
    }
}
