internal import Blocking
internal import Core
package import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Reporting
package import StateFiles
internal import Supervision

/// Applies the manifests of a control plane's directory, keeps them applied, and prunes the objects that leave it.
///
/// A file that is being written may be valid YAML that lacks its end. The directory is therefore read only when it
/// looks the same twice in a row, and objects are pruned only when it has stayed the same for longer. A writer may
/// also stall for good, so an object that may hold data is pruned only together with its whole file.
package struct ManifestReconciler {
    private static let lookInterval = Duration.seconds(5)
    /// The number of looks between two passes over unchanged files. Pruning begins with the second pass.
    static let looksPerPass = 3
    private static let findingsMax = 20

    private let directory: ManifestDirectory
    private let file: NodeStateFile<ManifestRecord>
    private let nodeName: String
    private let client: KubernetesClient
    private let logger: Logger
    private var listing: ManifestDirectory.Listing?
    /// The number of looks that have found `listing` unchanged.
    private var calmLooks = 0
    private var content = ManifestDirectory.Content()
    /// The inode of the directory that `content` was read from.
    private var directoryInode: UInt64?
    /// The resource version of each object after it was last applied.
    private var settled: [ManifestObject.Reference: String] = [:]
    private var record = ManifestRecord()

    /// Reads the record of earlier passes. Without it, nothing worse happens than that objects are not pruned.
    package init(
        _ directory: ManifestDirectory,
        record file: NodeStateFile<ManifestRecord>,
        nodeName: String,
        client: KubernetesClient,
        logger: Logger
    ) {
        self.directory = directory
        self.file = file
        self.nodeName = nodeName
        self.client = client
        self.logger = logger
        do {
            self.record = try file.read() ?? ManifestRecord()
        } catch {
            logger.error("objects of former manifests will not be pruned", metadata: [LogKey.error: "\(error)"])
        }
    }

    /// Runs until cancelled.
    package mutating func run(clock: any WallClock) async throws {
        // The directory is not made again once it has had objects, because an empty one would prune them all.
        if self.record.objects.isEmpty { try? Files.makeDirectories(self.directory.path) }
        while true {
            await self.logger.attempt { try await self.look() }
            try await clock.tick(every: Self.lookInterval)
        }
    }

    /// Looks at the directory, and makes a pass if one is due.
    mutating func look() async throws {
        let directory = self.directory
        let listing = directory.list()
        self.calmLooks = listing == self.listing ? self.calmLooks + 1 : 0
        self.listing = listing
        if self.calmLooks == 1 {
            // A cluster without manifests does not pay for the pool's threads.
            var content = ManifestDirectory.Content()
            if !listing.isEmpty { content = try await BlockingWork.run { directory.read(listing) } }
            guard directory.list() == listing else { return self.listing = nil }
            self.content = content
            self.settled = [:]
            self.directoryInode = Files.identity(of: directory.path)?.inode
            for finding in content.findings {
                self.logger.warning("\(finding.what)", metadata: [LogKey.error: "\(finding.cause ?? "")"])
            }
        }
        // Objects that wait for a new CRD or for a namespace's ServiceAccount need not wait for a whole period.
        let isRetry = !self.record.findings.isEmpty && (1...Self.looksPerPass).contains(self.calmLooks)
        if isRetry || self.calmLooks % Self.looksPerPass == 1 { try await self.pass() }
    }

    private mutating func pass() async throws {
        let wanted = self.content.objects.map(\.reference)
        let known = Set(wanted)
        var former = self.record.objects.filter { !known.contains($0) }
        // The record goes first, so that no object is created that a crash would make us forget.
        try await self.save(wanted + former, findings: self.record.findings)
        var client = ManifestClient(self.client, nodeName: self.nodeName)
        var findings = self.content.findings
        var failedFiles = Set<String>()
        for object in self.content.objects {
            let reference = object.reference
            do {
                self.settled[reference] = try await client.apply(object, settled: self.settled[reference])
                self.logger.succeeded(to: "apply a manifest", "\(reference)")
            } catch {
                try Task.checkCancellation()
                self.logger.failed(to: "apply a manifest", "\(reference)", cause: error, logAfter: .seconds(10))
                let remedy = "correct the file in \(self.directory.path); Martlet keeps trying"
                findings.append(
                    Finding(.manifest, "the \(reference) is not applied", cause: "\(error)", remedy: remedy)
                )
                failedFiles.insert(reference.file)
            }
        }
        if !former.isEmpty, self.listing?.isEmpty == true, self.directoryInode != self.record.directoryInode {
            let cause = "it is empty, and not the directory that had them, as when a file system is not mounted"
            let remedy = "bring the files back; to prune their objects, put any other manifest there"
            findings.append(
                Finding(.manifest, "the manifests are gone from \(self.directory.path)", cause: cause, remedy: remedy)
            )
        } else if self.calmLooks > Self.looksPerPass, self.content.findings.isEmpty {
            // An object may have moved to a file that cannot be read, or have a successor that was refused.
            findings += try await self.prune(&former, except: failedFiles, with: &client)
        }
        try await self.save(wanted + former, findings: Array(findings.prefix(Self.findingsMax)))
    }

    /// Prunes objects and removes them from `former`. Returns the findings about those that stay.
    private func prune(
        _ former: inout [ManifestObject.Reference],
        except files: Set<String>,
        with client: inout ManifestClient
    ) async throws -> [Finding] {
        let wanted = self.content.objects.map(\.reference)
        var spared = former.filter { $0.mayHoldData && self.listing?[$0.file] != nil }
        var findings: [Finding] = []
        // Namespaces and CRDs come last, when it is known which of their objects stay.
        let isLast = { (reference: ManifestObject.Reference) in reference.isNamespace || reference.isDefinition }
        for reference in former.filter({ !isLast($0) }).reversed() + former.filter(isLast) {
            defer { if former.contains(reference) { spared.append(reference) } }
            guard !files.contains(reference.file) else { continue }
            let what = "the \(reference) is not pruned"
            do {
                switch try await client.prune(reference, wanted: wanted, spared: spared) {
                case .done:
                    former.removeAll { $0 == reference }
                    self.logger.info("an object has left its manifest", metadata: [LogKey.name: "\(reference)"])
                case .spared:
                    let cause = "it may hold data, and its file may be incomplete"
                    let remedy = "delete it with kubectl, or keep it with the annotation martlet.io/prune=false"
                    findings.append(Finding(.manifest, what, cause: cause, remedy: remedy))
                case .kept:
                    // It is remembered for as long as a Namespace or a CRD could take it along.
                    let isAtRisk = (wanted + former).contains { reference.depends(on: $0, definedKind: reference.kind) }
                    if !isAtRisk { former.removeAll { $0 == reference } }
                case .needed: break
                }
                self.logger.succeeded(to: "prune an object", "\(reference)")
            } catch {
                try Task.checkCancellation()
                self.logger.failed(to: "prune an object", "\(reference)", cause: error, logAfter: .zero)
                findings.append(
                    Finding(.manifest, what, cause: "\(error)", remedy: "delete it with kubectl; Martlet keeps trying")
                )
            }
        }
        return findings
    }

    private mutating func save(_ objects: [ManifestObject.Reference], findings: [Finding]) async throws {
        let inode = self.content.objects.isEmpty ? self.record.directoryInode : self.directoryInode
        let record = ManifestRecord(objects: objects, findings: findings, directoryInode: inode)
        guard record != self.record else { return }
        try await BlockingWork.run { [file] in try file.write(record) }
        self.record = record
    }
}
