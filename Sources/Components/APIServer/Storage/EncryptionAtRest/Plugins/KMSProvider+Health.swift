internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Synchronization

extension KMSProvider {
    /// Cache TTL of the plugin's health check result.
    private static let healthyInterval = Duration.seconds(20)
    private static let failedInterval = Duration.seconds(3)
    /// Interval of the server's own health probes.
    private static let probeInterval = Duration.seconds(60)
    private static let failedProbeInterval = Duration.seconds(10)
    /// Maximum time to keep encrypting values without a response from the plugin.
    private static let writeMax = Duration.seconds(180)

    /// Checks the plugin's health if a probe is due, and logs a failure.
    func probe() async {
        let now = self.clock.steady()
        let isDue = self.state.withLock { state in
            let pause = state.failure == nil ? Self.probeInterval : Self.failedProbeInterval
            return state.checkedAt.map { $0 + pause <= now } ?? true
        }
        guard isDue else { return }
        guard let failure = await self.check() else {
            return self.logger.succeeded(to: "probe KMS plugin", self.settings.name)
        }
        self.logger.failed(to: "probe KMS plugin", self.settings.name, cause: failure, logAfter: .zero)
    }

    /// The plugin's health check failure; nil if it is healthy. The result is cached briefly.
    func check() async -> String? {
        let now = self.clock.steady()
        let last = self.state.withLock { ($0.checkedAt, $0.failure) }
        if let at = last.0, now < at + (last.1 == nil ? Self.healthyInterval : Self.failedInterval) { return last.1 }
        return (try? await self.checking.run { await self.ask(now) }) ?? nil
    }

    private func ask(_ now: Instant) async -> String? {
        let status: KMSV2.StatusResponse
        do {
            status = try await self.plugin.status()
        } catch {
            self.note("\(error)", now)
            let name = self.settings.name
            return "failed to perform status section of the healthz check for KMS Provider \(name), error: \(error)"
        }
        var problems: [String] = []
        if status.healthz != "ok" { problems.append("got unexpected healthz status: \(status.healthz)") }
        if let problem = self.problem(ofVersion: status.version) { problems.append(problem) }
        if let problem = EnvelopeSource.problem(ofKeyID: status.keyId) {
            let hash = EnvelopeSource.hash(ofKeyID: status.keyId)
            problems.append("got invalid KMSv2 KeyID hash \"\(hash)\": \(problem)")
        } else if let problem = await self.rotate(to: status.keyId, now) {
            problems.append(problem)
        }
        let failure = KMSHealth.aggregate(problems).map { problem in
            "kmsv2 Provider \(self.settings.name) is not healthy, error: \(problem)"
        }
        self.note(failure, now)
        return failure
    }

    private func note(_ failure: String?, _ now: Instant) {
        self.state.withLock { state in
            state.checkedAt = now
            state.failure = failure
        }
    }

    private func problem(ofVersion version: String) -> String? {
        guard version == "v2" || version == "v2beta1" else { return "expected KMSv2 API version v2, got \(version)" }
        let first = self.state.withLock { state in
            if state.version.isEmpty { state.version = version }
            return state.version
        }
        guard first != version else { return nil }
        let start = "KMSv2 API version should not change after the initial status response version"
        return "\(start) \(first), got \(version)"
    }

    /// Extends the seed's lifetime if the plugin's key ID is unchanged; otherwise generates a new seed.
    private func rotate(to keyID: String, _ now: Instant) async -> String? {
        let expiration = now + Self.writeMax
        let old = self.state.withLock { state in
            if state.current?.source.keyID == keyID { state.current?.expiration = expiration }
            return state.current
        }
        guard old?.source.keyID != keyID else { return nil }
        let uid = self.makeUID()
        var madeUnder = ""
        var failure = "<nil>"
        do {
            let seed = EnvelopeKey.makeSeed()
            let response: KMSV2.EncryptResponse
            do {
                response = try await self.plugin.encrypt(seed, uid: uid)
            } catch {
                throw EncryptionError("failed to encrypt DEK, error: \(error)")
            }
            let source = try EnvelopeSource(response)
            madeUnder = source.keyID
            if source.keyID == keyID {
                let key = try EnvelopeKey(source.kind, seed)
                self.state.withLock { state in
                    if let old { state.known[old.source] = Known(key: old.key, end: now + Self.knownMax) }
                    state.current = Current(key: key, source: source, expiration: expiration)
                }
                self.didRotate()
                return nil
            }
        } catch {
            failure = "\(error)"
        }
        let stateError = old == nil ? "got unexpected nil transformer" : "<nil>"
        let hashes = [keyID, madeUnder, old?.source.keyID ?? ""].map(EnvelopeSource.hash)
        return "failed to rotate DEK uid=\"\(uid)\", useSeed=true, errState=\(stateError), errGen=\(failure), "
            + "statusKeyIDHash=\"\(hashes[0])\", encryptKeyIDHash=\"\(hashes[1])\", stateKeyIDHash=\"\(hashes[2])\", "
            + "expirationTimestamp=\(old.map { self.text($0.expiration) } ?? "0001-01-01T00:00:00Z")"
    }

}
