internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Synchronization

/// Volumes, and what they are made of.
extension PodOperation {
    /// - Returns: the time at which the volumes must be refreshed, if any.
    func mountVolumes() async -> Result<Instant?, OperationError> {
        let names = ReferencedObjects.volumes(of: self.pod.spec)
        do {
            var builder = PayloadBuilder(
                fields: self.fields,
                references: try await self.references(names, withServices: false)
            )
            let sources = self.pod.spec.volumes.flatMap { $0.volumeSource.projected?.sources ?? [] }
            for projection in sources.compactMap(\.serviceAccountToken) {
                builder.tokens[projection] = try await self.token(projection)
            }
            let usesTrustBundles = sources.contains { $0.clusterTrustBundle != nil }
            if usesTrustBundles { builder.trustBundles = try await self.tools.cluster.trustBundles() }
            var mounter = VolumeMounter(pod: self.pod, paths: self.paths, system: self.context.system)
            mounter.isFirst = self.snapshot.observation.sandboxes.isEmpty
            mounter.persistent = try await self.persistentVolumes()
            let driven = try await self.mountDriven(mounter.persistent)
            mounter.mounted = driven.mapValues(\.path)
            var refreshes = builder.tokens.values.map(\.refreshAt)
            if usesTrustBundles || driven.values.contains(where: \.isRepublished) {
                refreshes.append(self.context.clock.steady() + Self.republishInterval)
            }
            let (ready, payloads, refreshAt) = (mounter, builder, refreshes.min())
            let places = try await FileThreads.run { try ready.mount(payloads) }
            self.shared.volumePlaces.withLock { $0 = places }
            return .success(refreshAt)
        } catch let error as OperationError {
            return .failure(error)
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }

    /// The PersistentVolumes bound to the pod's claims, by the pod's volume names.
    private func persistentVolumes() async throws -> [String: CoreV1.PersistentVolume] {
        var result: [String: CoreV1.PersistentVolume] = [:]
        for volume in self.pod.spec.volumes {
            guard let claim = self.pod.claimName(of: volume) else { continue }
            do {
                result[volume.name] = try await self.tools.cluster.volume(ofClaim: claim, for: self.pod)
            } catch {
                throw OperationError("MountVolume.SetUp failed for volume \"\(volume.name)\" : \(error)")
            }
        }
        return result
    }

    /// The republish interval for trust bundles, and for the volumes of CSI drivers that require it.
    private static let republishInterval = Duration.seconds(60)

    /// Mounts the pod's CSI volumes.
    /// - Returns: their host paths, by the pod's volume names.
    private func mountDriven(
        _ persistent: [String: CoreV1.PersistentVolume]
    ) async throws -> [String: CSIMounter.Place] {
        guard let csi = self.tools.csi else { return [:] }
        var places: [String: CSIMounter.Place] = [:]
        for volume in self.pod.spec.volumes {
            let found: CSIVolume?
            if let source = volume.volumeSource.csi {
                found = CSIVolume(source, named: volume.name, of: self.pod)
            } else {
                let isReadOnly = volume.volumeSource.persistentVolumeClaim?.readOnly ?? false
                found = persistent[volume.name].flatMap { CSIVolume($0, isReadOnly: isReadOnly) }
            }
            guard let found else { continue }
            let start = self.context.clock.steady()
            defer {
                let status = places[volume.name] == nil ? "fail-unknown" : "success"
                let labels = ["false", "volume_mount", status, csi.drivers.metricName(of: found.driver)]
                self.context.counters.storageOperations.record(self.context.clock.steady() - start, for: labels)
            }
            do {
                places[volume.name] = try await csi.mount(found, for: self.pod) {
                    try await self.shared.tokens.token(for: self.pod, $0, self.tools)
                }
            } catch {
                throw OperationError(
                    "MountVolume.SetUp failed for volume \"\(found.name)\" : \(error)",
                    isAttachmentLimit: (error as? OperationError)?.isAttachmentLimit ?? false
                )
            }
        }
        // The node status is reported at once, because `volumesInUse` keeps the volumes from being detached.
        if !places.isEmpty { self.tools.statusWakeup.signal() }
        return places
    }

    private func token(_ projection: CoreV1.ServiceAccountTokenProjection) async throws -> PayloadBuilder.Token {
        do {
            return try await self.shared.tokens.token(for: self.pod, projection, self.tools)
        } catch {
            let volume = self.pod.spec.volumes.first { volume in
                volume.volumeSource.projected?.sources.contains { $0.serviceAccountToken == projection } ?? false
            }
            let text = "failed to fetch token: \(error)"
            throw OperationError("MountVolume.SetUp failed for volume \"\(volume?.name ?? "")\" : \(text)")
        }
    }

    func unmountVolumes() async -> Result<Void, OperationError> {
        let mounter = VolumeMounter(pod: self.pod, paths: self.paths, system: self.context.system)
        do {
            try await FileThreads.run { try mounter.unmountParts() }
            try await self.tools.csi?.unmountAll(ofPod: self.paths.root)
            try await FileThreads.run { try mounter.unmount() }
            self.shared.volumePlaces.withLock { $0 = [:] }
            // Nothing of the pod runs any more.
            await self.tools.cgroups?.remove(self.pod)
            try await self.tools.claims?.release { $0 == self.pod.metadata.uid }
            return .success(())
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }

    var fields: PodFields {
        PodFields(pod: self.pod, node: self.context.node, podIPs: self.snapshot.podIPs)
    }

    /// Fetches the named objects, leaving out those that do not exist.
    func references(_ names: ReferencedObjects.Names, withServices: Bool) async throws -> ReferencedObjects {
        var references = ReferencedObjects()
        let namespace = self.pod.metadata.namespace
        for name in names.configMaps.sorted() {
            references.configMaps[name] = try await self.tools.cluster.configMap(name, namespace: namespace)
        }
        for name in names.secrets.sorted() {
            references.secrets[name] = try await self.tools.cluster.secret(name, namespace: namespace)
        }
        if withServices { references.services = self.tools.cluster.services() }
        return references
    }
}
