internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Images.
extension PodOperation {
    func inspectImage(_ name: String) async -> Result<PulledImage?, OperationError> {
        guard let container = self.snapshot.container(name) else { return .success(nil) }
        do throws(CRIError) {
            let image = try await self.cri.imageStatus(container.image)
            return .success(image.map { PulledImage(reference: $0.id, sizeBytes: $0.size) })
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }

    func pullImage(_ name: String) async -> Result<PulledImage, OperationError> {
        guard let container = self.snapshot.container(name) else {
            return .failure(OperationError("container \(name) is not in the pod"))
        }
        let start = self.context.clock.steady()
        let candidates = await self.credentials(for: container.image)
        let sandboxConfig: CRI.PodSandboxConfig
        do {
            sandboxConfig = try await self.sandboxConfig()
        } catch {
            return .failure(OperationError("\(error)"))
        }
        var failure = OperationError("no credentials")
        // Each matching credential is tried in turn, as in Kubernetes. Without any, the pull is anonymous.
        let attempts = candidates.isEmpty ? [nil] : candidates.map(Optional.some)
        for (position, auth) in attempts.enumerated() {
            // Another node must not stand in for a registry that may still accept the next credential.
            let acceptsCached = container.imagePullPolicy != .always && position == attempts.count - 1
            do throws(CRIError) {
                let reference = try await self.cri.pullImage(
                    container.image,
                    auth: auth,
                    acceptsCached: acceptsCached,
                    sandboxConfig: sandboxConfig
                )
                let size = try await self.cri.imageStatus(container.image)?.size ?? 0
                let duration = self.context.clock.steady() - start
                return .success(PulledImage(reference: reference, sizeBytes: size, duration: duration))
            } catch {
                failure = OperationError("\(error)")
            }
        }
        return .failure(failure)
    }

    /// The credentials for the image's registry from the pod's `imagePullSecrets`.
    private func credentials(for image: String) async -> [CRI.AuthConfig] {
        var found: [CRI.AuthConfig] = []
        for reference in self.pod.spec.imagePullSecrets {
            let namespace = self.pod.metadata.namespace
            guard let secret = try? await self.tools.cluster.secret(reference.name, namespace: namespace) else {
                let text =
                    "Unable to retrieve some image pull secrets (\(reference.name)); "
                    + "attempting to pull the image may not succeed."
                let event = PodEvent.warning("FailedToRetrieveImagePullSecret", text)
                self.tools.cluster.record(event, about: self.pod)
                continue
            }
            found += GuardedWork(pod: self.pod).run { PullSecret.find(in: secret.data, for: image) }
        }
        return found
    }
}
