/// A JSON document that comes with an image, and so may say anything.
package protocol ImageDocument: Codable, Sendable {
    static var kind: ImageDocumentKind { get }
    /// The document without the fields that a pull or an import does not need.
    var essentials: Self { get }
    /// Throws unless every count and text is within `ImageLimits`.
    func checkLimits() throws
}

extension ImageDocument {
    /// Decodes a document; throws `corrupt` if it is malformed or beyond a limit.
    /// - Parameter subject: the document's name in error messages.
    package init(checking bytes: [UInt8], _ subject: String) throws {
        try ImageLimits.check(bytes.count, atMost: ImageLimits.documentBytesMax, of: "bytes in \(subject)")
        self = try JSONFile.decodeForeign(Self.self, from: bytes, subject)
        try self.check(subject)
    }

    /// Like `checkLimits`, with the document's name in the error.
    func check(_ subject: String) throws {
        do {
            try self.checkLimits()
        } catch {
            throw RuntimeError(.corrupt, "\(subject) has \(error)")
        }
    }
}

/// The types of `ImageDocument`, by which an image worker is told what it reads.
package enum ImageDocumentKind: Codable, Sendable {
    case manifest, configuration, dockerArchive

    var type: any ImageDocument.Type {
        switch self {
        case .manifest: ImageManifest.self
        case .configuration: ImageConfiguration.self
        case .dockerArchive: DockerArchiveManifest.self
        }
    }
}
