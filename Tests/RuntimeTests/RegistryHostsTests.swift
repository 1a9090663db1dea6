import Core
import Linux
import TestSupport
import Testing
import Transport

@testable import Runtime

/// Who is asked for images, by a directory that is laid out as containerd's `certs.d`.
@Suite struct RegistryHostsTests {
    private static func withFiles(_ files: [String: String], _ body: (RegistryHosts) throws -> Void) throws {
        let directory = "/tmp/martlet-hosts-\(UInt32.random(in: 0...UInt32.max))"
        try Files.makeDirectories(directory)
        defer { try? Files.removeTree(directory) }
        for (name, text) in files {
            try Files.makeDirectories(Files.parent("\(directory)/\(name)"))
            try Files.write(Array(text.utf8), to: "\(directory)/\(name)")
        }
        try body(RegistryHosts(directory: directory))
    }

    private static func origins(_ hosts: [RegistryHost]) -> [String] { hosts.map { $0.root.origin + $0.root.path } }

    private static func trust(_ host: RegistryHost) -> String {
        switch host.tls.trust {
        case .system: "system"
        case .systemAnd(let pem): "system and " + pem
        case .authorities(let pem): pem
        case .anyone: "anyone"
        }
    }

    @Test func withoutADirectoryTheRegistryIsAsked() throws {
        let hub = try RegistryHosts(directory: "/nonexistent").find(for: "docker.io")
        #expect(Self.origins(hub) == ["https://registry-1.docker.io:443/v2"])
        #expect(hub[0].url("a/b/manifests/1", of: "docker.io").path == "/v2/a/b/manifests/1")
        #expect(throws: RuntimeError.self) { try RegistryHosts().find(for: "a:0") }
    }

    @Test func hostsComeInTheOrderOfTheFileAndTheServerLast() throws {
        let text = """
            server = "https://real.example"
            capabilities = ["pull"]

            [host."https://z.example"]
              capabilities = ["pull", "resolve"]
              skip_verify = true
              [host."https://z.example".header]
                x-one = "1"
                x-two = ["2", "3"]
            [ host . 'http://a.example:5000/sub' ] # a comment
            [host."m.example/whole"]
              override_path = true
            """
        try Self.withFiles(["docker.io/hosts.toml": text]) { directory in
            let hosts = try directory.find(for: "docker.io")
            #expect(
                Self.origins(hosts) == [
                    "https://z.example:443/v2", "http://a.example:5000/sub/v2", "https://m.example:443/whole",
                    "https://real.example:443/v2",
                ]
            )
            #expect(hosts[0].capabilities == [.pull, .resolve])
            #expect(hosts[3].capabilities == [.pull])
            #expect(hosts[0].headers.map { "\($0.name)=\($0.value)" }.sorted() == ["x-one=1", "x-two=2", "x-two=3"])
            #expect(Self.trust(hosts[0]) == "anyone")
            #expect(Self.trust(hosts[1]) == "system")
            // A host that stands in for others is told for whom.
            #expect(hosts[1].url("a/b", of: "docker.io").path == "/sub/v2/a/b?ns=docker.io")
        }
    }

    @Test func aDirectoryIsFoundByHostAndPortOrIsTheDefault() throws {
        let files = [
            "r.example_5000_/hosts.toml": #"server = "https://one""#,
            "r.example:6000/hosts.toml": #"server = "https://two""#,
            "_default/hosts.toml": #"[host."https://three"]"#,
        ]
        try Self.withFiles(files) { directory in
            let one = try directory.find(for: "r.example:5000")
            #expect(Self.origins(one) == ["https://one:443/v2"])
            let two = try directory.find(for: "r.example:6000")
            #expect(Self.origins(two) == ["https://two:443/v2"])
            let others = try directory.find(for: "r.example")
            #expect(Self.origins(others) == ["https://three:443/v2", "https://r.example:443/v2"])
        }
    }

    @Test func certificatesAreReadFromWhereTheFileSays() throws {
        let text = """
            ca = ["one.pem", "two.pem"]
            client = [["own.pem", "own.key"]]
            """
        let files = [
            "a.example/hosts.toml": text, "a.example/one.pem": "1", "a.example/two.pem": "2", "a.example/own.pem": "c",
            "a.example/own.key": "k", "b.example/x.crt": "3", "b.example/y.cert": "4", "b.example/y.key": "5",
            "c.example/y.cert": "4",
        ]
        try Self.withFiles(files) { directory in
            for (name, authorities, certificate, key) in [("a", "1\n2", "c", "k"), ("b", "3", "4", "5")] {
                let host = try directory.find(for: "\(name).example")[0]
                #expect(Self.trust(host) == "system and " + authorities)
                let tls = host.tls
                #expect(tls.certificateChainPEM == certificate)
                #expect(tls.privateKeyPEM == key)
            }
            let error = #expect(throws: RuntimeError.self) { try directory.find(for: "c.example") }
            #expect(error?.message.hasSuffix("c.example/y.cert has no y.key beside it") == true)
        }
    }

    @Test func inlineTablesKeepTheirOrderAndStringsTheirCharacters() throws {
        let text = #"host = { z = { header.x = "\"é\\\t'\n" }, a = {} }"#
        try Self.withFiles(["_default/hosts.toml": text]) { directory in
            let hosts = try directory.find(for: "r.example")
            #expect(Self.origins(hosts) == ["https://z:443/v2", "https://a:443/v2", "https://r.example:443/v2"])
            #expect(hosts[0].headers.map(\.value) == ["\"é\\\t'\n"])
        }
    }

    @Test(
        arguments: [
            ("server = = 1", "is no TOML"), ("server = 1", "server must be a string"),
            ("capabilities = ['fly']", "unknown capability fly"),
            ("skip_verify = 'yes'", "skip_verify must be true or false"),
            ("[host.'ftp://x y/?z']", "is no URL of a host"), ("host.a = 1", #"host."a" must be a table"#),
            ("ca = [1]", "ca must be a string or a list of strings"),
            ("client = [['a', 'b', 'c']]", "client must be pairs of a certificate and a key"),
        ]
    )
    func mistakesAreNamed(text: String, message: String) throws {
        try Self.withFiles(["_default/hosts.toml": text]) { directory in
            let error = #expect(throws: RuntimeError.self) { try directory.find(for: "a.example") }
            #expect(error?.message.contains(message) == true, "\(error?.message ?? "")")
        }
    }

    @Test func theFileOfK3sNamesMirrorsLoginsAndRewrites() throws {
        let yaml = """
            mirrors:
              docker.io:
                endpoint: ["http://cache.test:5000", "other.test/v2/hub/"]
                rewrite: {"^library/(.*)": "hub/$1"}
              own.test: {endpoint: [cache.test]}
            configs:
              cache.test:5000: {auth: {username: u, password: p}}
              r.test: {auth: {auth: "YTpi"}, tls: {insecure_skip_verify: true}}
              bad.test: {auth: {username: u, password: 31337}}
            """
        try Self.withFiles(["registries.yaml": yaml, "own.test/hosts.toml": ""]) { hosts in
            let hub = try hosts.find(for: "docker.io")
            #expect(Self.origins(hub).dropLast() == ["http://cache.test:5000/v2", "https://other.test:443/v2/hub"])
            #expect(hub.map { $0.credentials?.authorization } == ["Basic dTpw", nil, nil])
            #expect(hub.map { $0.rewrites.first?.apply(to: "library/nginx") } == ["hub/nginx", "hub/nginx", nil])
            let other = try #require(try hosts.find(for: "r.test").first)
            #expect(other.credentials?.authorization == "Basic YTpi" && Self.trust(other) == "anyone")
            #expect(try hosts.find(for: "own.test").count == 1)
            let error = "\(try #require(throws: RuntimeError.self) { try hosts.find(for: "bad.test") })"
            #expect(error.contains("configs.bad.test.auth") && !error.contains("31337"))
        }
    }

    @Test(arguments: ["configs: {'*': {auth: {username: u, password: sesame}}}", "- password: sesame"])
    func aLoginReachesNeitherAStrangerNorAnError(yaml: String) throws {
        try Self.withFiles(["registries.yaml": yaml]) { hosts in
            let error = try #require(throws: (any Error).self) { try hosts.find(for: "stranger.test") }
            #expect(!"\(error)".contains("sesame"))
        }
    }
}
