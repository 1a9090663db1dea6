internal import APIRules
internal import Core
internal import Identity
internal import KubernetesAPI

/// The state of one `podCertificate` source of a projected volume (KEP-4317). It decides when to ask the API server,
/// and does no I/O. It is kept only in memory, so the next kubelet asks for a new certificate.
///
/// Transitions: no request → pending → issued, and at the time of renewal again → no request. A denial is final.
struct PodCertificate: Sendable {
    /// A call to the API server.
    enum Step: Equatable {
        /// Creates a PodCertificateRequest.
        case request
        /// Reads the PodCertificateRequest of this name.
        case read(String)
    }

    private struct Issued {
        /// The private key and its certificate chain, as PEM text.
        var key: String
        var chain: String
        /// The time of the renewal, by the wall clock.
        var renewAt: Instant
    }

    /// The longest random delay of a renewal, so that pods that began together do not all ask together again.
    static let jitterSecondsMax = 300
    private static let overdueDelay = Duration.seconds(600)

    let projection: CoreV1.PodCertificateProjection
    /// The key of the next certificate. It is kept until that is issued, since an RSA key is costly to make.
    var nextKey: PodKey?
    private var pendingName: String?
    private var issued: Issued?
    /// The end of the certificate in the volume by the wall clock, even if an earlier kubelet has put it there.
    private var expiresAt: Instant?
    /// The warnings that have been given about that certificate.
    private var warnings: Set<PodEvent> = []
    private var rejection: (state: String, error: OperationError)?
    /// The error of the last call, if it failed.
    private var failure: String?
    private var backoff = Backoff(first: .milliseconds(100), max: .seconds(60))
    /// The steady time before which no call is made.
    private var pausedUntil: Instant

    /// - Parameter keptPEM: the text of the files that an earlier kubelet has left in the volume.
    init(_ projection: CoreV1.PodCertificateProjection, keptPEM: String = "", now: Instant) {
        self.projection = projection
        self.expiresAt = try? X509Certificate(pem: keptPEM).notAfter
        self.pausedUntil = now
    }

    /// True while the signer has a request, and there is no earlier certificate to use.
    var awaitsFirst: Bool { self.issued == nil && self.pendingName != nil }

    /// The steady time of the next step; nil after a denial.
    func dueAt(now: Instant, wall: Instant) -> Instant? {
        guard self.rejection == nil else { return nil }
        return max(self.pausedUntil, self.issued.map { now + ($0.renewAt - wall) } ?? now)
    }

    /// The call that is due, if any.
    func step(now: Instant, wall: Instant) -> Step? {
        guard let due = self.dueAt(now: now, wall: wall), due <= now else { return nil }
        return self.pendingName.map(Step.read) ?? .request
    }

    /// Returns the files of the key and its certificate, which stay until the next one comes, even if it has expired.
    /// - Throws: an error that says why there is none.
    func files() throws(OperationError) -> [(path: String, text: String)] {
        if let rejection = self.rejection { throw rejection.error }
        guard let issued = self.issued else {
            let signer = GoSyntax.quoted(self.projection.signerName)
            let silence = "the signer \(signer) has not answered its PodCertificateRequest; check that this signer runs"
            throw OperationError("credential bundle is not issued yet: \(self.failure ?? silence)")
        }
        let files = [
            (path: self.projection.credentialBundlePath, text: issued.key + issued.chain),
            (path: self.projection.keyPath, text: issued.key),
            (path: self.projection.certificateChainPath, text: issued.chain),
        ]
        return files.filter { !$0.path.isEmpty }
    }

    /// The label `state` of the metric `kubelet_podcertificate_states`.
    func metricState(wall: Instant) -> String {
        if let rejection = self.rejection { return rejection.state }
        if let end = self.expiresAt, wall > end { return "expired" }
        guard let issued = self.issued else { return "not_yet_issued" }
        return wall > issued.renewAt + Self.overdueDelay ? "overdue_for_refresh" : "fresh"
    }

    // MARK: Results

    mutating func didRequest(name: String, now: Instant) {
        self.pendingName = name
        self.pause(now: now)
    }

    mutating func didFail(_ error: any Error, now: Instant) {
        self.pause(now: now)
        self.failure = "\(error)"
    }

    /// Returns the event to record if the signer has denied or failed the request.
    /// - Parameter request: nil if it is gone, as it is after a quarter of an hour.
    mutating func didRead(
        _ request: CertificatesV1.PodCertificateRequest?,
        jitter: Duration,
        now: Instant,
        wall: Instant
    ) -> PodEvent? {
        self.pause(now: now)
        if request == nil { self.pendingName = nil }
        guard let request, let answer = request.answer, let key = self.nextKey.take() else { return nil }
        self.pendingName = nil
        let status = request.status
        guard answer == .issued else { return self.reject(request, answer) }
        // The text between the blocks is dropped, since not every program can skip it.
        let chain = PEMBlock.all(in: status.certificateChain).map(\.text).joined()
        let renewAt = (status.beginRefreshAt?.instant ?? wall) + jitter
        self.issued = Issued(key: key.pem, chain: chain, renewAt: renewAt)
        self.expiresAt = status.notAfter?.instant ?? wall
        self.warnings = []
        // If this node's clock is far ahead, every certificate is due at once, and the pauses must go on growing.
        if renewAt > wall { self.backoff.reset() }
        return nil
    }

    /// Returns the events about a renewal that is late, each once for a certificate.
    mutating func takeWarnings(wall: Instant) -> [PodEvent] {
        guard self.rejection == nil else { return [] }
        var events: [PodEvent] = []
        if let issued = self.issued, wall > issued.renewAt + Self.overdueDelay {
            events.append(.warning("CertificateOverdueForRefresh", "PodCertificate refresh overdue"))
        }
        if let end = self.expiresAt, wall > end {
            events.append(.warning("CertificateExpired", "PodCertificate expired"))
        }
        return events.filter { self.warnings.insert($0).inserted }
    }

    private mutating func pause(now: Instant) {
        self.failure = nil
        self.pausedUntil = now + self.backoff.next()
    }

    private mutating func reject(
        _ request: CertificatesV1.PodCertificateRequest,
        _ answer: CertificatesV1.PodCertificateRequest.Answer
    ) -> PodEvent {
        let reason = "reason=\(GoSyntax.quoted(request.status.conditions.first?.reason ?? ""))"
        let message = "message=\(GoSyntax.quoted(request.status.conditions.first?.message ?? ""))"
        let word = answer.rawValue.lowercased()
        self.rejection = (word, OperationError("PodCertificateRequest was permanently \(word): \(reason) \(message)"))
        let name = "\(request.metadata.namespace)/\(request.metadata.name)"
        let verb = answer == .denied ? "was denied" : "failed"
        return .warning(answer.rawValue, "PodCertificateRequest \(name) \(verb), \(reason), \(message)")
    }
}
