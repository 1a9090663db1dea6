internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Synchronization

/// Images.
extension PodOperation {
    /// One way to log in to a registry.
    private struct Credential {
        var auth: CRI.AuthConfig?
        var proofs = [PullHistory.anonymous]
    }

    /// Returns the container's image; nil if the node lacks it, or if the pod must first show that it can pull it.
    func inspectImage(_ name: String) async -> Result<PulledImage?, OperationError> {
        guard let container = self.snapshot.container(name) else { return .success(nil) }
        do throws(CRIError) {
            guard let image = try await self.cri.imageStatus(container.image), await self.mayUse(image, in: container)
            else { return .success(nil) }
            return .success(PulledImage(reference: image.id, sizeBytes: image.size))
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }

    private func mayUse(_ image: CRI.Image, in container: CoreV1.Container) async -> Bool {
        // With `Always`, the registry decides.
        guard container.imagePullPolicy != .always,
            self.shared.allowedImages.withLock({ $0[container.name] != image.id })
        else { return true }
        if let wanted = self.tools.pulls?.requirement(for: image) {
            let proofs = await self.credentials(for: container.image).found.flatMap(\.proofs)
            guard proofs.contains(where: { wanted.contains($0) }) else { return false }
        }
        self.shared.allowedImages.withLock { $0[container.name] = image.id }
        return true
    }

    func pullImage(_ name: String) async -> Result<PulledImage, OperationError> {
        guard let container = self.snapshot.container(name) else {
            return .failure(OperationError("container \(name) is not in the pod"))
        }
        let start = self.context.clock.steady()
        let (own, missingSecrets) = await self.credentials(for: container.image)
        let candidates = await own + self.nodeCredentials(for: container.image)
        let sandboxConfig: CRI.PodSandboxConfig
        do {
            sandboxConfig = try await self.sandboxConfig()
        } catch {
            return .failure(OperationError("\(error)"))
        }
        var failure = OperationError("no credentials")
        // Each matching credential is tried in turn, as in Kubernetes. Without any, the pull is anonymous.
        let attempts = candidates.isEmpty ? [Credential()] : candidates
        for (position, credential) in attempts.enumerated() {
            // Another node must not stand in for a registry that may still accept the next credential.
            let acceptsCached = container.imagePullPolicy != .always && position == attempts.count - 1
            do {
                var image = try await self.recordingPull(of: container, with: credential) {
                    try await self.cri.pullImage(
                        container.image,
                        auth: credential.auth,
                        acceptsCached: acceptsCached,
                        sandboxConfig: sandboxConfig
                    )
                }
                image.duration = self.context.clock.steady() - start
                return .success(image)
            } catch {
                failure = OperationError("\(error)")
                if Task.isCancelled { break }
            }
        }
        if !missingSecrets.isEmpty, !Task.isCancelled {
            let text =
                "Unable to retrieve some image pull secrets (\(missingSecrets.joined(separator: ", "))); "
                + "attempting to pull the image may not succeed."
            self.tools.cluster.record(.warning("FailedToRetrieveImagePullSecret", text), about: self.pod)
        }
        return .failure(failure)
    }

    /// Runs a pull, which returns the image's reference, and records the credentials that it took.
    private func recordingPull(
        of container: CoreV1.Container,
        with credential: Credential,
        _ pull: () async throws -> String
    ) async throws -> PulledImage {
        let records = self.tools.pulls
        var intent: PullHistory.Intent?
        var isOutcomeKnown = true
        defer { if let intent { records?.end(intent, isOutcomeKnown: isOutcomeKnown) } }
        if let records, credential.auth != nil {
            let begun = PullHistory.Intent(name: container.image, among: try await self.cri.listImages())
            intent = begun
            try await records.begin(begun)
        }
        let reference: String
        do {
            reference = try await pull()
        } catch {
            // The image may have arrived although the call was cancelled or its answer was lost.
            let images = intent == nil ? [] : try? await self.cri.listImages()
            isOutcomeKnown = images?.contains { intent?.mayHaveBrought($0) == true } == false
            throw error
        }
        isOutcomeKnown = false
        guard let image = try await self.cri.imageStatus(reference) else { return PulledImage(reference: reference) }
        try await records?.add(credential.proofs, to: image)
        isOutcomeKnown = true
        self.shared.allowedImages.withLock { $0[container.name] = image.id }
        return PulledImage(reference: reference, sizeBytes: image.size)
    }

    /// The node's credentials for an image. Every pod has them, so that a pull with them proves nothing.
    private func nodeCredentials(for image: String) async -> [Credential] {
        let (found, failed) = await self.tools.credentials.find(for: image)
        for source in failed {
            let text = "Unable to get credentials from \(source); the kubelet's log has the cause."
            self.tools.cluster.record(.warning("FailedToRetrieveNodeCredentials", text), about: self.pod)
        }
        return found.map { Credential(auth: $0) }
    }

    /// The credentials for the image's registry from the pod's `imagePullSecrets`, the most specific first, and the
    /// names of the Secrets that could not be read.
    private func credentials(for image: String) async -> (found: [Credential], missingSecrets: [String]) {
        let namespace = self.pod.metadata.namespace
        var logins = PullSecretLogins(for: image)
        var names: Set<String> = []
        var missing: [String] = []
        for reference in self.pod.spec.imagePullSecrets where names.insert(reference.name).inserted && !Task.isCancelled
        {
            guard let secret = try? await self.tools.cluster.secret(reference.name, namespace: namespace) else {
                missing.append(reference.name)
                continue
            }
            GuardedWork(pod: self.pod).run { logins.add(secret) }
        }
        if logins.hasDroppedSome {
            let text =
                "The image pull secrets have more than \(PullSecretLogins.triesMax) logins for the image \"\(image)\"; "
                + "only the most specific ones are tried."
            self.tools.cluster.record(.warning("TooManyImagePullLogins", text), about: self.pod)
        }
        let found = logins.credentials.map { auth, secret in
            // A copy of the Secret has the same content, and a Secret whose password was changed the same identity.
            let content = [auth.serverAddress, auth.username, auth.password, auth.identityToken]
            return Credential(auth: auth, proofs: [HashName.sha256(content.joined(separator: "\n")), secret])
        }
        return (found, missing)
    }
}
