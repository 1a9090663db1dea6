internal import Core
internal import Identity
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Synchronization

/// The certificates of a pod's projected volumes. They advance whenever their volume is mounted or refreshed.
extension PodOperation {
    /// The time that a mount waits for signers, so that a prompt one causes no `FailedMount` event.
    private static let signerTimeout = Duration.seconds(5)
    /// The most certificates of one pod.
    private static let certificatesMax = 32
    /// The longest time between two reports of a certificate that a mounted volume cannot get.
    private static let reportInterval = Duration.seconds(120)

    /// Returns the keys and certificates of a volume by their paths, and the times at which it must be refreshed.
    ///
    /// A mounted volume that cannot get a certificate keeps the one that it has, so that its other files stay fresh.
    func certificateFiles(of volume: CoreV1.Volume) async throws -> (files: TextMap<String>, refreshes: [Instant]) {
        let clock = self.context.clock
        let certificates = try await self.certificates(of: volume)
        var files: TextMap<String> = [:]
        var refreshes = certificates.compactMap { $0.dueAt(now: clock.steady(), wall: clock.now()) }
        for certificate in certificates {
            do {
                for (path, text) in try certificate.files() { files[path] = text }
            } catch {
                guard let kept = await self.read(certificate.projection.paths, in: volume) else { throw error }
                for (path, text) in kept { files[path] = text }
                let failure = OperationError(mounting: volume.name, error)
                self.tools.cluster.record(.warning("FailedMount", failure.description), about: self.pod)
                refreshes.append(clock.steady() + Self.reportInterval)
            }
        }
        return (files, refreshes)
    }

    /// Reads files of a volume; nil if it is not mounted yet, or lacks one of them.
    private func read(_ paths: [String], in volume: CoreV1.Volume) async -> [(path: String, text: String)]? {
        guard let mounted = self.shared.volumes.withLock({ $0[volume.name] }) else { return nil }
        return try? await FileThreads.run {
            try paths.map { ($0, try AtomicDirectory.text(at: $0, in: mounted.path)) }
        }
    }

    /// Takes the steps that are due for a volume's certificates, and returns their states.
    private func certificates(of volume: CoreV1.Volume) async throws -> [PodCertificate] {
        let sources = try self.sources(of: volume, named: "podCertificate", max: Self.certificatesMax, \.podCertificate)
        guard !sources.isEmpty else { return [] }
        let clock = self.context.clock
        // A volume has one mount at a time, so nobody else changes these meanwhile.
        var certificates = self.shared.certificates.withLock { $0[volume.name] } ?? []
        for source in sources.dropFirst(certificates.count) {
            let kept = await self.read(source.paths, in: volume) ?? []
            certificates.append(PodCertificate(source, keptPEM: kept.map(\.text).joined(), now: clock.steady()))
        }
        var deadline: Instant?
        while true {
            for index in certificates.indices where self.isWanted() { await self.advance(&certificates[index]) }
            self.shared.certificates.withLock { [certificates] in $0[volume.name] = certificates }
            let now = clock.steady()
            let end = deadline ?? now + Self.signerTimeout
            deadline = end
            let next = certificates.filter(\.awaitsFirst).compactMap { $0.dueAt(now: now, wall: clock.now()) }.min()
            guard let next, next < end, self.isWanted() else { return certificates }
            try await clock.sleep(for: next - now)
        }
    }

    private func advance(_ certificate: inout PodCertificate) async {
        let clock = self.context.clock
        var events = certificate.takeWarnings(wall: clock.now())
        defer { for event in events { self.tools.cluster.record(event, about: self.pod) } }
        guard let step = certificate.step(now: clock.steady(), wall: clock.now()) else { return }
        do {
            switch step {
            case .request:
                let projection = certificate.projection
                if certificate.nextKey == nil { certificate.nextKey = try await self.makeKey(projection) }
                guard let key = certificate.nextKey else { return }
                let name = try await self.tools.cluster.requestCertificate(for: self.pod, projection, key.request)
                certificate.didRequest(name: name, now: clock.steady())
            case .read(let name):
                let found = try await self.tools.cluster.certificateRequest(name, of: self.pod)
                let jitter = Duration.seconds(Int.random(in: 0..<PodCertificate.jitterSecondsMax))
                let event = certificate.didRead(found, jitter: jitter, now: clock.steady(), wall: clock.now())
                if let event { events.append(event) }
            }
            self.context.logger.succeeded(to: "request pod certificates")
        } catch {
            self.context.logger.failed(to: "request pod certificates", cause: error)
            certificate.didFail(error, now: clock.steady())
        }
    }

    /// Makes a key when its turn has come; nil if the pod is to be stopped by then.
    private func makeKey(_ projection: CoreV1.PodCertificateProjection) async throws -> PodKey? {
        guard let kind = PodKey.Kind(rawValue: projection.keyType) else {
            throw OperationError("unknown key type \"\(projection.keyType)\"")
        }
        // A pod has only one key in the node's queue, so that other pods do not wait for all of its keys.
        return try await self.tools.keyLock.with(self.paths.root) {
            guard self.isWanted() else { return nil }
            return try await self.tools.keyLock.with(kind.rawValue) {
                self.isWanted() ? try await FileThreads.run { try PodKey(kind) } : nil
            }
        }
    }
}
