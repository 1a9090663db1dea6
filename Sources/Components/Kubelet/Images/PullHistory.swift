internal import Core

/// The credentials with which each of the node's images was pulled, and so who may use it (KEP-2535). Pure.
///
/// A proof is a text that stands for credentials without revealing them.
struct PullHistory: Codable, Equatable, Sendable {
    /// A pull with credentials whose image is not recorded yet, and must not pass for a preloaded one.
    struct Intent: Codable, Equatable, Sendable {
        private let repository: String
        /// The IDs that the repository's images had before, so that a pull that fails locks nobody out.
        private let earlier: [String]

        init(name: String, among images: [CRI.Image]) {
            let repository = RegistryLogins.repository(of: name)
            self.repository = repository
            self.earlier = images.filter { $0.isIn(repository) }.map(\.id)
        }

        func mayHaveBrought(_ image: CRI.Image) -> Bool {
            image.isIn(self.repository) && !self.earlier.contains(image.id)
        }
    }

    /// The proof of a pull without credentials, which every pod has.
    static let anonymous = "anonymous"
    private static let proofsMax = 200

    /// By image ID, the newest last.
    private var proofs: [String: [String]] = [:]
    private var running: [Intent] = []
    /// The pulls whose outcome is unknown.
    private var interrupted: [Intent] = []

    /// Returns the proofs of which a pod needs one to use an image without a pull; nil if it needs none.
    /// - Parameter allowlist: repositories, or their beginnings with `/*`.
    func requirement(for image: CRI.Image, policy: ImageVerification, allowlist: [String]) -> [String]? {
        guard policy != .never else { return nil }
        if let proofs = self.proofs[image.id] { return proofs.contains(Self.anonymous) ? nil : proofs }
        if policy == .always || (self.running + self.interrupted).contains(where: { $0.mayHaveBrought(image) }) {
            return []
        }
        let isListed = allowlist.contains { pattern in
            let wanted = RegistryLogins.repository(of: pattern)
            guard wanted.hasSuffix("/*") else { return image.isIn(wanted) }
            // `docker.io/*` means all of that registry, and not its official images.
            let start = String((pattern == "docker.io/*" ? pattern : wanted).dropLast())
            return image.repositories.contains { $0.hasPrefix(start) }
        }
        return policy == .pulled || isListed ? nil : []
    }

    mutating func begin(_ intent: Intent) { self.running.append(intent) }

    mutating func end(_ intent: Intent, isOutcomeKnown: Bool) {
        if let index = self.running.firstIndex(of: intent) { self.running.remove(at: index) }
        if !isOutcomeKnown, !self.interrupted.contains(intent) { self.interrupted.append(intent) }
    }

    /// Ends the pulls of an earlier kubelet.
    mutating func interruptAll() { for intent in self.running { self.end(intent, isOutcomeKnown: false) } }

    mutating func add(_ proofs: [String], to id: String) {
        let known = self.proofs[id] ?? []
        let all = known + proofs.filter { !known.contains($0) }
        self.proofs[id] = all.contains(Self.anonymous) ? [Self.anonymous] : Array(all.suffix(Self.proofsMax))
    }

    /// Forgets the images that are gone, and records those of interrupted pulls as nobody's.
    mutating func settle(with images: [CRI.Image]) {
        let present = Set(images.map(\.id))
        self.proofs = self.proofs.filter { present.contains($0.key) }
        for image in images where self.interrupted.contains(where: { $0.mayHaveBrought(image) }) {
            self.add([], to: image.id)
        }
        self.interrupted = []
    }
}

extension CRI.Image {
    fileprivate var repositories: [String] { (self.repoTags + self.repoDigests).map(RegistryLogins.repository) }

    fileprivate func isIn(_ repository: String) -> Bool { self.repositories.contains(repository) }
}
