import Core
import Documents
import KubernetesAPI
import Linux
import Logging
import RPCMessages
import Testing

@testable import Kubelet

struct RegistryLoginsTests {
    private static func users(_ patterns: [String], for image: String) -> [String] {
        let auths = JSONObject(patterns.map { ($0, ["username": .string($0)]) })
        return RegistryLogins(.object(auths)).find(for: image).map(\.username)
    }

    private static func logins(inSecrets texts: String..., for image: String) -> [CRI.AuthConfig] {
        Self.pullSecrets(texts, for: image).credentials.map(\.auth)
    }

    private static func pullSecrets(_ texts: [String], for image: String) -> PullSecretLogins {
        var logins = PullSecretLogins(for: image)
        for text in texts {
            var secret = CoreV1.Secret()
            secret.type = .dockerconfigjson
            secret.data = [".dockerconfigjson": Array(text.utf8)]
            logins.add(secret)
        }
        return logins
    }

    @Test(arguments: [
        ("https://index.docker.io/v1/", "nginx", true), ("docker.io", "team/app:1", true),
        ("docker.io", "r.test/x", false),
        ("r.test:5000", "r.test:5000/x:1", true), ("r.test", "r.test:5000/x", false),
        ("r.test:5000", "r.test/x", false),
        ("*.r.test", "eu.r.test/x", true), ("*.r.test", "r.test/x", false), ("*.test", "eu.r.test/x", false),
        ("e*.*.test", "eu.r.test/x", true), ("r.test/team", "r.test/team/app", true),
        ("r.test/team", "r.test/x", false),
        ("http://r.test/v2/team", "r.test/team/app", true), ("r.test/*", "r.test/x", false),
    ])
    func patternsMatchAsInKubernetes(pattern: String, image: String, matches: Bool) {
        #expect(Self.users([pattern], for: image) == (matches ? [pattern] : []))
    }

    @Test func theMostSpecificLoginComesFirst() {
        let patterns = ["eu.r.test/team", "eu.r.test", "*.r.test"]
        #expect(Self.users(patterns.reversed(), for: "eu.r.test/team/app") == patterns)
        #expect(Self.logins(inSecrets: "{", for: "nginx").isEmpty)
    }

    @Test func aLoginUnderAnotherNameOfDockerHubIsTheLeastSpecific() {
        let general = #"{"auths": {"https://index.docker.io/v1/": {"username": "ann"}}}"#
        let special = #"{"auths": {"docker.io/team": {"username": "bob"}}}"#
        #expect(Self.logins(inSecrets: general, special, for: "team/app").map(\.username) == ["bob"])
        #expect(Self.logins(inSecrets: general, special, for: "other/app").map(\.username) == ["ann"])
    }

    @Test func onlyTheMostSpecificOfVeryManyLoginsAreTried() {
        let entries = (0..<1000).map { "\"s\($0)://*.test\": {}" }
        let many = "{\"auths\": {\(entries.joined(separator: ","))}}"
        let own = #"{"auths": {"r.test": {"username": "ann"}}}"#
        let users = Self.logins(inSecrets: many, own, many, for: "r.test/app").map(\.username)
        #expect(users.count == 32 && users.first == "ann")
        #expect(Self.pullSecrets([many, own], for: "r.test/app").hasDroppedSome)
        #expect(!Self.pullSecrets([many, own], for: "other.example/app").hasDroppedSome)
    }

    @Test func keysCountInAnyCase() {
        let secret = #"{"Auths": {"r.test": {"Username": "ann", "PASSWORD": "secret"}}}"#
        let logins = Self.logins(inSecrets: secret, for: "r.test/app")
        #expect(logins.map { "\($0.username):\($0.password)" } == ["ann:secret"])
    }

    /// Runs `body` with the credentials of a node whose one provider is a script, and with the path of its notes.
    private static func withProvider(_ script: String, _ body: (NodeCredentials, String) async throws -> Void)
        async throws
    {
        let directory = "/tmp/martlet-provider-\(RandomText.token())"
        try Files.makeDirectories(directory)
        defer { try? Files.removeTree(directory) }
        try Files.write(
            Array("cat >> \(directory)/asked; echo >> \(directory)/asked\n\(script)".utf8),
            to: "\(directory)/script"
        )
        try Files.replaceLink("\(directory)/login", with: "/bin/sh")
        try Files.write(Array(#"{"auths": {"*.r.test": {"username": "file"}}}"#.utf8), to: "\(directory)/config.json")
        let yaml = """
            {kind: CredentialProviderConfig, providers: [{name: login, matchImages: ["*.r.test"],
              defaultCacheDuration: 1h, apiVersion: credentialprovider.kubelet.k8s.io/v1,
              args: [\(directory)/script], env: [{name: WHO, value: plugin}]}]}
            """
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
        configuration.rootDirectory = directory
        configuration.credentialProviders = try CredentialProvider.all(in: Array(yaml.utf8), programs: directory)
        if script.contains("sleep") { configuration.credentialProviders[0].timeoutMilliseconds = 100 }
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        try await body(NodeCredentials(configuration, clock: SystemWallClock(), logger: logger), "\(directory)/asked")
    }

    @Test func aProviderIsAskedOnceForEachRegistry() async throws {
        let script = #"""
            echo '{"kind": "CredentialProviderResponse", "apiVersion": "credentialprovider.kubelet.k8s.io/v1",
                "cacheKeyType": "Registry", "auth": {"*.r.test": {"username": "'$WHO'"}}}'
            """#
        try await Self.withProvider(script) { credentials, notes in
            for image in ["eu.r.test/a:1", "eu.r.test/b", "us.r.test/a"] {
                #expect(await credentials.find(for: image).found.map(\.username) == ["file", "plugin"])
            }
            #expect(await credentials.find(for: "nginx").found.isEmpty)
            let requests = try String(decoding: Files.read(notes), as: UTF8.self).parts("\n").map {
                try JSONParser.parse($0)
            }
            #expect(requests.map { $0["image"] } == ["eu.r.test/a", "us.r.test/a"])
        }
    }

    @Test(arguments: ["exec sleep 600", "exit 3", "echo nonsense"])
    func aProviderThatFailsIsNamedAndLeavesTheOtherLogins(script: String) async throws {
        try await Self.withProvider(script) { credentials, _ in
            let (found, failed) = await credentials.find(for: "eu.r.test/a")
            #expect(found.map(\.username) == ["file"] && failed == ["the credential provider login"])
        }
    }
}
