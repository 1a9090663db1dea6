internal import Core
internal import Documents
internal import Linux

/// A program that supplies the node's credentials for some registries (KEP-2133).
package struct CredentialProvider: Sendable {
    /// The program's answer.
    struct Response: Sendable {
        /// The images for which the answer is kept.
        enum CacheKey: String, CaseIterable, Sendable {
            case image = "Image"
            case registry = "Registry"
            case global = "Global"

            func text(for repository: String) -> String {
                switch self {
                case .image: repository
                case .registry: repository.cut(at: "/").head
                case .global: ""
                }
            }
        }

        var logins: RegistryLogins
        var cacheKey: CacheKey
        var cacheDuration: Duration
    }

    private static let versions = ["v1", "v1beta1", "v1alpha1"].map { "credentialprovider.kubelet.k8s.io/\($0)" }
    private static let fields = ["name", "matchImages", "defaultCacheDuration", "apiVersion", "args", "env"]

    let name: String
    /// The time for which the program may be silent, as in Kubernetes.
    var timeoutMilliseconds: Int32 = 60_000
    private let path: String
    private let arguments: [String]
    private let environment: [String]
    private let patterns: [RegistryLogins.Pattern]
    private let apiVersion: String
    private let cacheDuration: Duration

    /// Reads a `CredentialProviderConfig`.
    /// - Parameter directory: the directory of the programs.
    /// - Throws: an error that names the field which is wrong, or whose program is missing.
    package static func all(in yaml: [UInt8], programs directory: String) throws -> [CredentialProvider] {
        let root = try ConfigurationField(yaml: yaml)
        try root.allow(["apiVersion", "kind", "providers"])
        let kind = "CredentialProviderConfig"
        guard root["kind"].text == kind else { throw root["kind"].unsupported([kind]) }
        return try root["providers"].elements().map { try CredentialProvider($0, programs: directory) }
    }

    private init(_ field: ConfigurationField, programs directory: String) throws {
        try field.allow(Self.fields)
        self.name = try field["name"].name()
        self.path = "\(directory)/\(self.name)"
        guard !self.name.contains("/"), Files.exists(self.path) else {
            throw field["name"].invalid("must be the name of a program in \(directory)")
        }
        self.patterns = try field["matchImages"].strings().map(RegistryLogins.Pattern.init)
        guard !self.patterns.isEmpty else { throw field["matchImages"].invalid("must have at least one pattern") }
        self.apiVersion = try field["apiVersion"].name()
        guard Self.versions.contains(self.apiVersion) else { throw field["apiVersion"].unsupported(Self.versions) }
        guard let duration = try field["defaultCacheDuration"].duration() else {
            throw field["defaultCacheDuration"].invalid("must be a duration, such as 12h")
        }
        self.cacheDuration = duration
        self.arguments = try field["args"].elements().map { try $0.string() ?? "" }
        self.environment = try field["env"].elements().map { try "\($0["name"].name())=\($0["value"].string() ?? "")" }
    }

    func isResponsible(for repository: String) -> Bool { self.patterns.contains { $0.matches(repository) } }

    /// Runs the program. Blocks. No error shows its standard output, which may hold a password.
    func ask(for repository: String) throws -> Response {
        let request: JSONValue = [
            "apiVersion": .string(self.apiVersion), "kind": "CredentialProviderRequest", "image": .string(repository),
        ]
        let names = self.environment.map { $0.cut(at: "=").head }
        let inherited = CurrentProcess.environment.filter { !names.contains($0.cut(at: "=").head) }
        let child = Child(path: self.path, arguments: self.arguments, environment: inherited + self.environment)
        let outcome = try child.run(
            input: request.encoded,
            silenceMilliseconds: self.timeoutMilliseconds,
            collectsErrors: true
        )
        guard outcome.status == 0 else {
            let errorOutput = String(decoding: outcome.errors.prefix(500), as: UTF8.self).trimmed
            throw ConfigurationError(description: "it ended with status \(outcome.status): \(errorOutput)")
        }
        let answer = ConfigurationField(try? JSONParser.parse(outcome.output))
        guard answer["kind"].text == "CredentialProviderResponse", answer["apiVersion"].text == self.apiVersion else {
            throw ConfigurationError(description: "its answer is no CredentialProviderResponse of \(self.apiVersion)")
        }
        guard let key = answer["cacheKeyType"].text.flatMap(Response.CacheKey.init) else {
            throw answer["cacheKeyType"].unsupported(Response.CacheKey.allCases.map(\.rawValue))
        }
        let duration = try answer["cacheDuration"].duration() ?? self.cacheDuration
        return Response(logins: RegistryLogins(answer["auth"].value), cacheKey: key, cacheDuration: duration)
    }
}
