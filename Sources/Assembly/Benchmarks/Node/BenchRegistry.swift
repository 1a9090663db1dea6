internal import Linux

/// Debian's registry on loopback, in a directory of the benchmark.
final class BenchRegistry {
    private static let port = 23_780

    private let process: ServerProcess

    init(in directory: String) throws {
        let configuration = """
            version: 0.1
            storage: {filesystem: {rootdirectory: \(directory)/registry}}
            http: {addr: "127.0.0.1:\(Self.port)"}
            """
        try Files.write(Array(configuration.utf8), to: directory + "/registry.yml")
        let program = "/usr/bin/docker-registry"
        self.process = ServerProcess("registry", program: program, ["serve", directory + "/registry.yml"])
        try self.process.start()
    }

    /// Pushes an image from an OCI layout and returns its reference.
    func push(_ layout: String, name: String) async throws -> String {
        let name = "127.0.0.1:\(Self.port)/bench/\(name):v1"
        let deadline = ContinuousClock.now + .seconds(10)
        while true {
            do {
                try await Program(path: "/usr/bin/skopeo").run([
                    "copy", "-q", "--dest-tls-verify=false", "oci:\(layout)", "docker://\(name)",
                ]
                )
                return name
            } catch  where ContinuousClock.now < deadline {
                // The registry may not be listening yet.
                try self.process.check()
                try await Task.sleep(for: .milliseconds(100))
            }
        }
    }

    func stop() { self.process.stop() }
}
