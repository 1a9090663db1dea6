internal import Archives
internal import Jail
internal import Linux

/// The child's side of an `ImageWorker`. It is the same program as the parent, started with one special argument.
package enum WorkerProgram {
    static let argument = "image-worker"

    /// Does a worker's job and exits, if the command line asks for that. The process must have a single thread.
    package static func runIfAsked(by commandLine: [String]) {
        guard Array(commandLine.dropFirst()) == [Self.argument] else { return }
        CurrentProcess.setName("martlet-image")
        let input = Descriptor(takingOwnership: 0)
        let output = Descriptor(takingOwnership: 1)
        do {
            try Self.run(input: input, output: output)
        } catch {
            try? Self.answer(to: output, gaps: []) { () throws -> Bool in throw error }
        }
        CurrentProcess.exit(0)
    }

    private static func run(input: Descriptor, output: Descriptor) throws {
        // The first use of each coded type is slow, and a spare has nothing else to do until its job comes.
        let rehearsal = WorkerJob.unpack(WorkerJob.Unpacking(kind: .layer, name: "", directory: ""))
        _ = try JSONFile.decode(WorkerJob.self, from: try JSONFile.encode(rehearsal), "a job")
        guard let bytes = try WorkerJob.readFrame(input.read(upTo:)) else { return }
        let job = try JSONFile.decode(WorkerJob.self, from: bytes, "the image worker's job")
        switch job {
        case .inspect:
            let jail = try WorkerJail(directory: nil, time: job.timeMax)
            while let question = try WorkerJob.readFrame(input.read(upTo:)),
                let document = try WorkerJob.readFrame(input.read(upTo:))
            {
                let question = try JSONFile.decode(WorkerJob.Question.self, from: question, "a question")
                try Self.inspect(document, as: question.kind.type, named: question.subject, in: jail, to: output)
            }
        case .unpack(let unpacking):
            let directory = try Descriptor(path: unpacking.directory, [.directory]).path ?? unpacking.directory
            let jail = try WorkerJail(directory: directory, time: job.timeMax)
            let root = jail.root ?? directory
            let room = DiskRoom(directory: root, name: unpacking.directory)
            let read = { (buffer: UnsafeMutableRawBufferPointer) in try input.read(into: buffer) }
            switch unpacking.kind {
            case .layer:
                try Self.answer(to: output, gaps: jail.gaps) {
                    try LayerExtractor.extract(unpacking.name, into: room, read: read)
                }
            case .imageArchive:
                try Self.answer(to: output, gaps: jail.gaps) {
                    try ImageArchiveExtractor.extract(try ArchiveReader(unpacking.name, read: read), into: room)
                }
            }
        }
    }

    private static func inspect<Document: ImageDocument>(
        _ bytes: [UInt8],
        as type: Document.Type,
        named subject: String,
        in jail: WorkerJail,
        to output: Descriptor
    ) throws {
        try Self.answer(to: output, gaps: jail.gaps) { try Document(checking: bytes, subject).essentials }
    }

    private static func answer<Value: Codable>(to output: Descriptor, gaps: [String], _ work: () throws -> Value) throws
    {
        var answer = WorkerJob.Answer<Value>(gaps: gaps)
        do {
            answer.value = try work()
        } catch {
            answer.failure = WorkerJob.Failure(error)
        }
        try output.writeAll(WorkerJob.frame(try JSONFile.encode(answer)))
    }
}
