import Linux
import Testing

@testable import Cluster

struct FileGrantsTests {
    @Test func aDeputyOpensOnlyWhatItsProcessNeeds() throws {
        let fixture = try BackupFixture()
        defer { withExtendedLifetime(fixture) {} }
        var options = try fixture.options()
        let (layout, root) = (ClusterLayout(options), fixture.root)
        let files = [
            "admission.yaml": "plugins: [{path: hook.yaml}]", "hook.yaml": "key: \(root)/hook.key", "hook.key": "",
            "other.key": "",
        ]
        for (name, text) in files { try Files.write(Array(text.utf8), to: "\(root)/\(name)") }
        options.givenFlags["--admission-control-config-file"] = "\(root)/admission.yaml"
        let (api, controllers) = (FileGrants(options, role: .api), FileGrants(options, role: .controllers))
        func reading(_ path: String) -> Deputy.Request { Deputy.Request(.open, path) }

        #expect(api.allows(reading("\(root)/hook.key")))
        #expect(api.allows(reading("\(layout.pki)/ca.key")))
        #expect(api.allows(Deputy.Request(.replace, layout.otherMembers.path)))
        #expect(controllers.allows(reading("\(layout.manifests)/a.yaml")))
        for path in ["\(root)/other.key", root, "\(layout.pki)/../volumes", layout.volumes, layout.pki + "x"] {
            #expect(!api.allows(reading(path)), "\(path)")
        }
        #expect(!api.allows(Deputy.Request(.open, "\(root)/hook.key", flags: OpenFlags.writeOnly.rawValue)))
        #expect(!api.allows(Deputy.Request(.replace, "\(layout.manifests)/a.yaml")))
        #expect(!api.allows(Deputy.Request(.connect, layout.runtimeSocket)))
        #expect(!controllers.allows(reading("\(layout.pki)/ca.key")))
        #expect(!controllers.allows(Deputy.Request(.replace, layout.otherMembers.path)))
    }
}
