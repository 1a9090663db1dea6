internal import Archives
package import KubernetesAPI
internal import Linux
internal import Reporting
package import Runtime

/// The sample's image, made from a static busybox, the bundled one or the machine's: no network is needed.
package struct SampleImage {
    /// The name under which the image is stored.
    package static let name = "martlet.local/hello:1"

    /// The port at which the image's server answers with the name of its pod.
    package static let port = 8080

    /// A probe that asks the image's web server every second.
    package static var probe: CoreV1.Probe {
        CoreV1.Probe {
            $0.periodSeconds = 1
            $0.handler.httpGet = CoreV1.HTTPGetAction {
                $0.path = "/"
                $0.port.intVal = Int32(Self.port)
            }
        }
    }

    private static let tools = [
        "sh", "httpd", "hostname", "sleep", "cat", "echo", "wget", "nslookup", "ls", "env", "id",
    ]

    /// Makes and imports the image, unless the store has it.
    package static func ensure(in store: ImageStore, scratch: String) async throws {
        if try store.find(Self.name) != nil { return }
        try await Self.withLayout(scratch: scratch) { _ = try await store.importImages(from: $0) }
    }

    /// Makes the image as an OCI layout, whose path is valid during `body`.
    package static func withLayout(scratch: String, _ body: (String) async throws -> Void) async throws {
        let directory = "\(scratch)/sample-image"
        try Files.makeDirectories(directory, mode: 0o700)
        defer { try? Files.removeTree(directory) }
        let script = "hostname > /www/index.html; exec httpd -f -p \(Self.port) -h /www"
        try await body(try Self.makeLayout(in: directory, name: Self.name, command: ["sh", "-c", script]))
    }

    /// Creates an OCI image layout in an existing directory, and returns its path.
    ///
    /// - Parameter command: the busybox command that the image runs by default.
    /// - Parameter payload: the bytes of an extra file, which only adds to the size of the image.
    package static func makeLayout(
        in directory: String,
        name: String,
        command: [String],
        payload: [UInt8] = []
    ) throws -> String {
        let content = try Self.layer(payload: payload)
        return try Self.makeLayout(in: directory, name: name, command: ["/bin/busybox"] + command, layer: content)
    }

    /// Returns the bytes of a busybox. Throws if it needs shared libraries, which the image does not have.
    static func staticProgram(at path: String) throws -> [UInt8] {
        let bytes = try Files.read(path, upTo: 64 << 20)
        // A dynamically linked program has the path of its loader right after its headers.
        guard bytes.prefix(4096).firstRange(of: Array("/ld-".utf8)) != nil else { return bytes }
        throw BootstrapError(.file, "\(path) is linked dynamically: \(MissingProgram("busybox").remedy)")
    }

    private static func layer(payload: [UInt8]) throws -> [UInt8] {
        let busybox =
            try BundledFiles.path(.fallbackPrograms).map { $0 + "/busybox" } ?? Program.required("busybox").path
        var layer: [UInt8] = []
        let tar = try TarWriter { layer += $0 }
        func add(_ path: String, _ content: [UInt8], mode: UInt32) throws {
            try tar.begin(ArchiveEntry(path: path, kind: .file, mode: mode, size: Int64(content.count)))
            try content.withUnsafeBytes(tar.write)
        }
        for name in ["bin", "etc", "tmp", "www", "proc", "sys", "dev"] {
            try tar.begin(ArchiveEntry(path: name, kind: .directory, mode: 0o755, size: 0))
        }
        try add("bin/busybox", Self.staticProgram(at: busybox), mode: 0o755)
        for tool in Self.tools {
            // A script in place of a link: each tool is this one program by another name.
            try add("bin/\(tool)", Array("#!/bin/busybox sh\nexec /bin/busybox \(tool) \"$@\"\n".utf8), mode: 0o755)
        }
        try add("etc/passwd", Array("root:x:0:0::/:/bin/sh\n".utf8), mode: 0o644)
        if !payload.isEmpty { try add("payload", payload, mode: 0o644) }
        try tar.finish()
        return layer
    }

    /// Creates the layout of an image that has one layer, and returns its path.
    package static func makeLayout(in directory: String, name: String, command: [String], layer: [UInt8]) throws
        -> String
    {
        let command = command.map { "\"\($0)\"" }.joined(separator: ",")
        let layout = "\(directory)/layout"
        let blobs = "\(layout)/blobs/sha256"
        try Files.makeDirectories(blobs)
        func store(_ bytes: [UInt8]) throws -> (digest: ImageDigest, size: Int) {
            let digest = ImageDigest(of: bytes)
            try Files.write(bytes, to: "\(blobs)/\(digest.hex)")
            return (digest, bytes.count)
        }
        let content = try store(layer)
        let configuration = try store(
            Array(
                """
                {"architecture":"\(ProductVersion.architecture)","os":"linux","config":{"Env":["PATH=/bin"],\
                "Cmd":[\(command)]},\
                "rootfs":{"type":"layers","diff_ids":["\(content.digest)"]}}
                """.utf8
            )
        )
        let manifest = try store(
            Array(
                """
                {"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json",\
                "config":{"mediaType":"application/vnd.oci.image.config.v1+json",\
                "digest":"\(configuration.digest)","size":\(configuration.size)},\
                "layers":[{"mediaType":"application/vnd.oci.image.layer.v1.tar",\
                "digest":"\(content.digest)","size":\(content.size)}]}
                """.utf8
            )
        )
        let index = """
            {"schemaVersion":2,"manifests":[{"mediaType":"application/vnd.oci.image.manifest.v1+json",\
            "digest":"\(manifest.digest)","size":\(manifest.size),\
            "annotations":{"io.containerd.image.name":"\(name)"}}]}
            """
        try Files.write(Array(index.utf8), to: "\(layout)/index.json")
        try Files.write(Array(#"{"imageLayoutVersion":"1.0.0"}"#.utf8), to: "\(layout)/oci-layout")
        return layout
    }
}
