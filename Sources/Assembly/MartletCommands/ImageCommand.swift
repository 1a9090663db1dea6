internal import ArgumentParser
internal import Lifecycle
internal import Linux
internal import LocalClusters
internal import NodeConfiguration
internal import Reporting
internal import Runtime

/// `martlet image`: the images of a node.
struct ImageCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "image",
        abstract: "Load, import, pull, list, tag and remove the node's images.",
        subcommands: [Load.self, Import.self, Pull.self, List.self, Tag.self, Remove.self, Prune.self]
    )

    /// The flags that locate the image store.
    struct Flags: ParsableArguments {
        @Option(help: "The cluster's data directory.")
        var dataDir = SettingsFile.dataDirectory

        /// The node's image store, or that of each local node.
        func stores() throws -> [ImageStore] { try InstalledNode.imageStores(in: self.dataDir) }
    }

    /// Prints each line once: local nodes mostly have the same images.
    private static func report(_ lines: [String]) {
        var seen: Set<String> = []
        for line in lines where seen.insert(line).inserted { Console().line(line) }
    }

    /// It is synchronous, since it forks.
    struct Load: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "load",
            abstract: "Load images from Docker or Podman.",
            discussion: "A named cluster that runs is sent only the layers that it lacks."
        )

        @Argument(help: "The names of the images.") var names: [String]
        @Option(help: "The program to load them from; by default the first that has an image.")
        var from: ImageLoad.Engine?
        @Option(help: "The named cluster; by default that of kubectl's current context, if it has one.")
        var cluster: String?
        @Option(help: "The data directory of a cluster of `martlet up`.") var dataDir: String?

        func run() throws {
            let chosen = self.dataDir == nil ? CurrentProcess.environment(NamedCluster.variable)?.nonEmpty : nil
            let load = try ImageLoad(cluster: self.cluster ?? chosen, dataDirectory: self.dataDir)
            for name in self.names { try load.load(name, from: self.from) }
        }
    }

    struct Import: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "import",
            abstract: "Import OCI layouts (directories or archives) and `docker save` archives."
        )

        @OptionGroup var flags: Flags
        @Option(help: "The name of images that the file does not name.") var name: String?
        @Argument(help: "The files or directories; - for standard input.") var paths: [String]

        func validate() throws {
            guard self.name == nil || self.paths.count == 1 else {
                throw ValidationError("--name would give several images one name: import their files one by one")
            }
        }

        /// Goes on after a file that fails, so that one damaged archive does not hold up the others.
        func run() async throws {
            let stores = try self.flags.stores()
            var failures: [String] = []
            for path in self.paths {
                do {
                    let images = try await ImageImport(path).run(into: stores, name: self.name)
                    ImageCommand.report(
                        images.flatMap { image in
                            (image.tags.isEmpty ? ["<none>"] : image.tags).map { "\($0) \(image.id)" }
                        }
                    )
                } catch {
                    failures.append("import \(path): \(error)")
                }
            }
            if failures.count < self.paths.count { ImageImport.noteOnSharing(in: self.flags.dataDir) }
            guard failures.isEmpty else { throw BootstrapError(.file, failures.joined(separator: "\n")) }
        }
    }

    struct Pull: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "pull",
            abstract: "Fetch an image from its registry."
        )

        @OptionGroup var flags: Flags
        @OptionGroup var logging: LoggingFlags
        @Option(help: "Directory of registry mirror configuration, laid out like containerd's certs.d.")
        var registryConfigPath = "/etc/martlet/certs.d"
        @Argument(help: "The image's name.") var name: String

        func run() async throws {
            NodeProxies.adopt(ofNodeIn: self.flags.dataDir)
            var lines: [String] = []
            for store in try self.flags.stores() {
                let hosts = RegistryHosts(directory: self.registryConfigPath)
                let image = try await store.pull(self.name, from: hosts, logger: self.logging.logger())
                lines.append("\(image.tags.first ?? self.name) \(image.id)")
            }
            ImageCommand.report(lines)
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(commandName: "list", abstract: "List the images.")

        @OptionGroup var flags: Flags
        @Flag(name: .shortAndLong, help: "Print only the names, or the ID of an image that has none.") var quiet = false

        func run() async throws {
            let table = try ImageTable(self.flags.stores())
            for line in self.quiet ? table.names : table.lines { Console().line(line) }
        }
    }

    struct Tag: AsyncParsableCommand {
        static let configuration = CommandConfiguration(commandName: "tag", abstract: "Give an image a further name.")

        @OptionGroup var flags: Flags
        @Flag(help: "Take the name that is given first away.") var move = false
        @Argument(help: "The image's name, digest or id.") var image: String
        @Argument(help: "The new name.") var name: String

        func run() async throws {
            let stores = try self.flags.stores()
            guard let found = try stores.compactMap({ try $0.firstRecord(self.image) }).first else {
                throw BootstrapError(.file, "no image \(self.image)")
            }
            for store in stores where store.hasContent(of: found) {
                try store.tag(found, as: self.name, insteadOf: self.move ? self.image : nil)
            }
        }
    }

    struct Prune: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "prune",
            abstract: "Remove the images that have no tag, and that no container uses."
        )

        @OptionGroup var flags: Flags
        @Flag(name: .shortAndLong, help: "Also remove unused images with a tag, even those that no registry has.")
        var all = false

        func run() async throws {
            let stores = try self.flags.stores()
            let pruned = try stores.flatMap { try $0.prune(includingTagged: self.all) }
            // An image that one of the local nodes uses stays there.
            let kept = Set(try stores.flatMap { try $0.list() }.map(\.id))
            let removed = pruned.filter { !kept.contains($0.id) }
            ImageCommand.report(removed.flatMap(ImageTable.names).map { "Removed \($0)" })
            if removed.isEmpty { Console().line("No image was removed.") }
            try ClusterHome.pruneImageCacheFromInside(console: Console())
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove an image. Layers of running containers stay until these end."
        )

        @OptionGroup var flags: Flags
        @Argument(help: "The image's name, digest or id.") var name: String

        func run() async throws {
            let stores = try self.flags.stores().filter { try $0.find(self.name) != nil }
            guard !stores.isEmpty else { throw BootstrapError(.file, "no image \(self.name)") }
            // Only the runtime knows which containers run, so all layers are treated as in use.
            for store in stores { try store.remove(self.name, layersInUse: Set(try store.list().flatMap(\.layers))) }
        }
    }
}

extension ImageLoad.Engine: ExpressibleByArgument {}
