internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux

extension CreateCommand {
    /// The sources of a ConfigMap's or Secret's entries.
    struct DataOptions: ParsableArguments {
        @Option(help: "An entry as KEY=VALUE; may be repeated.") var fromLiteral: [String] = []
        @Option(help: "[KEY=]FILE, or a directory of files; may be repeated.") var fromFile: [String] = []
        @Option(help: "A file with lines of KEY=VALUE; may be repeated.") var fromEnvFile: [String] = []

        func entries() throws -> [(key: String, bytes: [UInt8])] {
            var entries = try self.fromFile.splitAtCommas.flatMap(Self.files)
            for literal in self.fromLiteral + (try self.fromEnvFile.splitAtCommas.flatMap(Self.variables)) {
                guard case (let key, let value?) = literal.cut(at: "="), !key.isEmpty else {
                    throw CommandError("invalid literal source \(literal), expected key=value")
                }
                entries.append((key, Array(value.utf8)))
            }
            var keys = TextSet()
            for (key, _) in entries {
                if let problem = NameRules.configMapKey(key).first {
                    throw CommandError("\"\(key)\" is not a valid key name: \(problem)")
                }
                guard keys.insert(key).inserted else {
                    throw CommandError("cannot add key \(key), another key by that name already exists")
                }
            }
            return entries
        }

        private static func files(_ source: String) throws -> [(key: String, bytes: [UInt8])] {
            let (head, tail) = source.cut(at: "=")
            let path = tail ?? head
            guard Files.exists(path) else { throw CommandError("error reading \(path): no such file or directory") }
            guard Files.kind(of: path + "/") == .directory else {
                return [(tail == nil ? path.parts("/").last ?? "" : head, try Files.read(path))]
            }
            guard tail == nil else { throw CommandError("cannot give a key name for a directory path") }
            return try Files.names(in: path).filter { Files.kind(of: "\(path)/\($0)") == .file }.map {
                ($0, try Files.read("\(path)/\($0)"))
            }
        }

        /// Returns a file's `KEY=VALUE` lines. A key alone takes its value from the environment.
        private static func variables(_ path: String) throws -> [String] {
            guard let text = String(validating: try Files.read(path), as: UTF8.self) else {
                throw CommandError("\(path) is not UTF-8 text")
            }
            return text.trimmingPrefix("\u{FEFF}").replacing("\r\n", with: "\n").parts("\n").map {
                String($0.drop(while: \.isWhitespace))
            }
            .filter { !$0.isEmpty && !$0.hasPrefix("#") }.map {
                $0.contains("=") ? $0 : "\($0)=\(CurrentProcess.environment($0) ?? "")"
            }
        }
    }

    struct ConfigMap: GeneratorCommand {
        static let configuration = CommandConfiguration(
            commandName: "configmap",
            abstract: "Create a ConfigMap from values or files.",
            aliases: ["cm"]
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @OptionGroup var data: DataOptions

        func generate(_ session: Session) throws -> CoreV1.ConfigMap {
            var map = CoreV1.ConfigMap()
            for (key, bytes) in try self.data.entries() {
                let text = String(validating: bytes, as: UTF8.self)
                if let text { map.data[key] = text } else { map.binaryData[key] = bytes }
            }
            return map
        }
    }

    struct Secret: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create a Secret.",
            subcommands: [GenericSecret.self, TLSSecret.self, RegistrySecret.self]
        )

        static func content(type: String, _ entries: [(key: String, bytes: [UInt8])]) -> CoreV1.Secret {
            CoreV1.Secret(data: Dictionary(entries) { _, last in last }, type: CoreV1.SecretType(rawValue: type))
        }
    }

    protocol SecretGenerator: GeneratorCommand {}

    struct GenericSecret: SecretGenerator {
        static let configuration = CommandConfiguration(
            commandName: "generic",
            abstract: "Create a Secret from values or files."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @OptionGroup var data: DataOptions
        @Option(help: "The Secret's type; by default Opaque.") var type = ""

        func generate(_ session: Session) throws -> CoreV1.Secret {
            Secret.content(type: self.type, try self.data.entries())
        }
    }

    struct TLSSecret: SecretGenerator {
        static let configuration = CommandConfiguration(
            commandName: "tls",
            abstract: "Create a Secret with a certificate and its key."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "File with the certificate chain (PEM).") var cert: String
        @Option(help: "File with the private key (PEM).") var key: String

        func generate(_ session: Session) throws -> CoreV1.Secret {
            let entries = try [("tls.crt", self.cert, "CERTIFICATE"), ("tls.key", self.key, "PRIVATE KEY")].map {
                key,
                path,
                label in
                let bytes = try Files.read(path)
                guard String(decoding: bytes, as: UTF8.self).contains(label + "-----") else {
                    throw CommandError("\(path) has no \(label.lowercased()) in PEM format")
                }
                return (key: key, bytes: bytes)
            }
            return Secret.content(type: "kubernetes.io/tls", entries)
        }
    }

    struct RegistrySecret: SecretGenerator {
        static let configuration = CommandConfiguration(
            commandName: "docker-registry",
            abstract: "Create an image pull Secret."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "The registry.") var dockerServer = "https://index.docker.io/v1/"
        @Option(help: "The user name.") var dockerUsername: String?
        @Option(help: "The password or token.") var dockerPassword: String?
        @Option(help: "The user's email address.") var dockerEmail: String?
        @Option(help: "Docker's config.json, to take instead.") var fromFile: String?

        func generate(_ session: Session) throws -> CoreV1.Secret {
            let bytes =
                try self.fromFile.map { try Files.read($0.cut(at: "=").tail ?? $0) } ?? self.credentials().encoded
            return Secret.content(type: "kubernetes.io/dockerconfigjson", [(".dockerconfigjson", bytes)])
        }

        private func credentials() throws -> JSONValue {
            guard let user = self.dockerUsername, let password = self.dockerPassword else {
                throw CommandError("give either --from-file, or --docker-username and --docker-password")
            }
            var entry: JSONValue = ["username": .string(user), "password": .string(password)]
            entry[at: "email"] = self.dockerEmail.map(JSONValue.string)
            entry[at: "auth"] = .string(Base64.encode(Array("\(user):\(password)".utf8)))
            return ["auths": [self.dockerServer: entry]]
        }
    }
}

extension CreateCommand.SecretGenerator {
    static var resource: String { "secret" }
    static var failure: String? { "failed to create secret" }
}
