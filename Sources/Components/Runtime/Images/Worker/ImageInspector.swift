internal import Synchronization

/// Reads the documents of one pull or import in an `ImageWorker` that has no access to files. All calls block.
/// State: `Mutex`.
final class ImageInspector: Sendable {
    private typealias Running = (worker: ImageWorker, input: ImageWorker.Input)

    private let workers: ImageWorkers
    private let idle = Mutex<Running?>(nil)

    init(_ workers: ImageWorkers) { self.workers = workers }

    /// Starts the worker, so that it is ready when the first document has arrived.
    func prepare() throws {
        try self.idle.withLock { $0 = try $0 ?? ImageWorker.start(.inspect, among: self.workers) }
    }

    /// Ends the worker. A later `read` starts another.
    func stop() { _ = self.idle.withLock { $0.take() } }

    /// Returns the essentials of a document, which are within `ImageLimits`.
    /// - Parameter subject: the document's name in error messages.
    func read<Document: ImageDocument>(_ type: Document.Type, from bytes: [UInt8], _ subject: String) throws -> Document
    {
        let (worker, input) = try self.take()
        let question = try JSONFile.encode(WorkerJob.Question(kind: Document.kind, subject: subject))
        try worker.send(WorkerJob.frame(question) + WorkerJob.frame(bytes), to: input)
        let document = try worker.receive(type, about: subject)
        try document.check(subject)
        // A worker is used again only if all went well.
        self.idle.withLock { $0 = (worker, input) }
        return document
    }

    /// Returns the essentials of a manifest or an index that is in the store.
    func manifest(_ digest: ImageDigest, in content: ContentStore) throws -> ImageManifest {
        try self.read(ImageManifest.self, from: try content.read(digest), "manifest \(digest)")
    }

    private func take() throws -> Running {
        try self.idle.withLock { $0.take() } ?? ImageWorker.start(.inspect, among: self.workers)
    }
}
