internal import Core
internal import FoundationEssentials
internal import KubernetesAPI
internal import Linux
internal import Synchronization

/// Keeps the node's `PullHistory` in a file. State: `Mutex`.
final class PullRecords: Sendable {
    private let configuration: Kubelet.Configuration
    private let path: String
    private let history: Mutex<PullHistory>
    /// The content of the file.
    private let saved: Mutex<PullHistory>
    private let changes = KeyedLock()

    /// Reads the file; nil without the feature gate. Blocking.
    /// - Throws: if the file is damaged, since all private images would pass for preloaded ones without it.
    init?(_ configuration: Kubelet.Configuration) throws {
        guard configuration.features.has(.kubeletEnsureSecretPulledImages) else { return nil }
        let path = "\(configuration.rootDirectory)/image_pulls.json"
        var history = PullHistory()
        do {
            if Files.exists(path) { history = try JSONDecoder().decode(PullHistory.self, from: Data(Files.read(path))) }
        } catch {
            throw OperationError("failed to read \(path): \(error). Move it away to treat all images as preloaded")
        }
        self.configuration = configuration
        self.path = path
        self.saved = Mutex(history)
        history.interruptAll()
        self.history = Mutex(history)
    }

    /// Returns the proofs of which a pod needs one to use an image without a pull; nil if it needs none.
    func requirement(for image: CRI.Image) -> [String]? {
        let policy = self.configuration.imageVerification
        let allowlist = self.configuration.unverifiedImages
        return self.history.withLock { $0.requirement(for: image, policy: policy, allowlist: allowlist) }
    }

    /// Records that a pull with credentials begins. `end` must follow, also if this throws.
    func begin(_ intent: PullHistory.Intent) async throws {
        self.history.withLock { $0.begin(intent) }
        try await self.changes.with("") { try await self.save() }
    }

    /// Records the end of a pull. The file follows with the next change, since a stale intent gives nothing away.
    func end(_ intent: PullHistory.Intent, isOutcomeKnown: Bool) {
        self.history.withLock { $0.end(intent, isOutcomeKnown: isOutcomeKnown) }
    }

    /// Records who has pulled an image.
    func add(_ proofs: [String], to image: CRI.Image) async throws {
        try await self.changes.with("") {
            // The pull of a public image does not wait for the disk if the record changes no decision.
            let mayWait = proofs == [PullHistory.anonymous] && self.requirement(for: image) == nil
            self.history.withLock { $0.add(proofs, to: image.id) }
            if !mayWait { try await self.save() }
        }
    }

    /// Compares the history with the runtime's images, and writes what the file lacks.
    func settle(images: () async throws -> [CRI.Image]) async throws {
        // The list is made under the lock, or it could lack an image that was recorded meanwhile.
        try await self.changes.with("") {
            let present = try await images()
            self.history.withLock { $0.settle(with: present) }
            try await self.save()
        }
    }

    private func save() async throws {
        let history = self.history.withLock { $0 }
        guard self.saved.withLock({ $0 != history }) else { return }
        try await FileThreads.run { try Files.replace(self.path, with: Array(try JSONEncoder().encode(history))) }
        self.saved.withLock { $0 = history }
    }
}
