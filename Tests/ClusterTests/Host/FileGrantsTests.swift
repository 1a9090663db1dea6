import Linux
import StateFiles
import Testing

@testable import NodeConfiguration
@testable import NodeProcesses
@testable import NodeState
@testable import Supervision

struct FileGrantsTests {
    @Test func aHelperOpensOnlyWhatItsProcessNeeds() throws {
        let fixture = try BackupFixture()
        defer { withExtendedLifetime(fixture) {} }
        var options = try fixture.options()
        let layout = ClusterLayout(options)
        let root = fixture.root
        let files = [
            "admission.yaml": "plugins: [{path: hook.yaml}]", "hook.yaml": "key: \(root)/hook.key", "hook.key": "",
            "other.key": "",
        ]
        for (name, text) in files { try Files.write(Array(text.utf8), to: "\(root)/\(name)") }
        options.apiServer.admission.configFile = "\(root)/admission.yaml"
        // The API server can write this file, so what it names counts for nothing.
        try Files.makeDirectories(layout.pki)
        try Files.write(Array("key: \(root)/other.key".utf8), to: "\(layout.pki)/own.yaml")
        options.apiServer.audit.policyFile = "\(layout.pki)/own.yaml"
        func allows(_ role: ProcessRole, _ request: PrivilegedHelper.Request) -> Bool {
            var grants = FileGrants(options, role: role)
            return grants.allows(request)
        }
        func reading(_ path: String) -> PrivilegedHelper.Request { PrivilegedHelper.Request(.open, path) }

        #expect(allows(.api, reading("\(root)/hook.key")))
        #expect(allows(.api, reading("\(layout.pki)/ca.key")))
        #expect(allows(.api, PrivilegedHelper.Request(.replace, layout.otherMembers.path)))
        #expect(allows(.controllers, reading("\(layout.manifests)/a.yaml")))
        for path in ["\(root)/other.key", root, "\(layout.pki)/../volumes", layout.volumes, layout.pki + "x"] {
            #expect(!allows(.api, reading(path)), "\(path)")
        }
        #expect(!allows(.api, PrivilegedHelper.Request(.open, "\(root)/hook.key", flags: OpenFlags.writeOnly.rawValue)))
        #expect(!allows(.api, PrivilegedHelper.Request(.replace, "\(layout.manifests)/a.yaml")))
        #expect(!allows(.api, PrivilegedHelper.Request(.connect, layout.runtimeSocket)))
        #expect(!allows(.controllers, reading("\(layout.pki)/ca.key")))
        #expect(!allows(.controllers, PrivilegedHelper.Request(.replace, layout.otherMembers.path)))
    }

    @Test func theAPIServerMayReadItsAdmissionManifests() throws {
        let fixture = try BackupFixture()
        defer { withExtendedLifetime(fixture) {} }
        var options = try fixture.options()
        let root = fixture.root
        let directory = "\(root)/policies"
        let configuration = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
            - name: ValidatingAdmissionPolicy
              configuration:
                apiVersion: apiserver.config.k8s.io/v1
                kind: ValidatingAdmissionPolicyConfiguration
                staticManifestsDir: \(directory)
            """
        try Files.makeDirectories(directory)
        try Files.makeDirectories(ClusterLayout(options).pki)
        func allows(_ path: String, configuredIn file: String = "\(root)/admission.yaml") throws -> Bool {
            try Files.write(Array(configuration.utf8), to: file)
            options.apiServer.admission.configFile = file
            var grants = FileGrants(options, role: .api)
            return grants.allows(PrivilegedHelper.Request(.open, path))
        }
        #expect(try allows(directory))
        #expect(try allows("\(directory)/new.yaml"))
        for name in ["a.key", "../other.yaml", "below/a.yaml"] { #expect(try !allows("\(directory)/\(name)")) }
        #expect(try !allows(directory, configuredIn: ClusterLayout(options).pki + "/own.yaml"))
    }
}
