internal import Core
internal import KubernetesAPI
internal import Linux
internal import Node
internal import NodeConfiguration
internal import Reporting
package import Runtime
internal import Supervision
internal import Synchronization

/// The import of one file into a node's image store, or into that of each local node (`martlet image import`).
package final class ImageImport: Sendable {
    /// The path that stands for standard input.
    package static let standardInput = "-"
    private static let clock = SystemWallClock()
    /// The time between two lines of progress.
    private static let progressInterval = Duration.seconds(1)

    private let path: String
    private let console = Console(standardError: true)
    private let lastLine = Mutex(ImageImport.clock.steady())

    private var title: String { self.path == Self.standardInput ? "standard input" : self.path }

    /// Refers to an archive, the directory of an OCI layout, or `standardInput`.
    package init(_ path: String) { self.path = path }

    /// Imports the images, shows the progress on standard error, and returns the images of all stores.
    /// - Parameter name: the name of images that the file does not name.
    package func run(into stores: [ImageStore], name: String?) async throws -> [ImageRecord] {
        self.console.line("Importing \(self.title)")
        // Standard input can be read only once.
        let copy = self.path == Self.standardInput && !stores.isEmpty ? try await self.saveInput(in: stores[0]) : nil
        defer { withExtendedLifetime(copy) {} }
        let source = copy.map { $0.procPath } ?? self.path
        let size = (try? FileStamp(source)).map { " of \($0.sizeBytes >> 20)" } ?? ""
        var images: [ImageRecord] = []
        for (index, store) in stores.enumerated() {
            let place = stores.count > 1 ? " for node \(index + 1) of \(stores.count)" : ""
            images += try await store.importImages(from: source, name: name) {
                self.show("read \($0 >> 20)\(size) MiB\(place)")
            }
        }
        return images
    }

    /// Tells the user of a worker, on standard error, what the other nodes need in order to take its images.
    package static func noteOnSharing(in dataDirectory: String) {
        guard let options = try? InstalledNode.options(in: dataDirectory), options.isWorker, options.sharesImages,
            options.runtime.imageSharing == .strict
        else { return }
        Console(standardError: true).line(
            "Other nodes take images from this worker only if it is trusted. If it is not yet, run on a control plane: "
                + "`kubectl label node \(options.nodeName) \(NodeTrust.label)=`"
        )
    }

    /// Copies standard input to a file without a name on the store's disk.
    private func saveInput(in store: ImageStore) async throws -> Descriptor {
        try await BlockingWork.run {
            let input = try Descriptor(duplicating: 0)
            let copy = try store.makeTemporaryFile()
            var total = 0
            while case let bytes = try input.read(upTo: 256 << 10), !bytes.isEmpty {
                try copy.writeAll(bytes)
                total += bytes.count
                self.show("received \(total >> 20) MiB")
            }
            guard total > 0 else { throw BootstrapError(.file, "it is empty") }
            return copy
        }
    }

    private func show(_ progress: @autoclosure () -> String) {
        let now = Self.clock.steady()
        let isDue = self.lastLine.withLock { last in
            guard now - last >= Self.progressInterval else { return false }
            last = now
            return true
        }
        if isDue { self.console.line("  … \(progress())") }
    }
}
