import Glibc
import KubernetesAPI
import Linux
import Testing
import Wire

@testable import Kubelet

struct EnvironmentFileTests {
    @Test(arguments: [
        ("# note\n\n  A='$B \\n' # note", "$B \\n"), ("B='\nA=no'\nA='1\r\n2'\r\n", "1\n2"),
        ("A='1'\nA='2'\nbroken", "1"),
        ("A=''", "none"), ("A= 'x'", "none"), ("B='1'", "none"),
    ])
    func valuesAreQuoted(text: String, value: String) throws {
        let found = try EnvironmentFile(Array(text.utf8), path: "f").value(of: "A")
        #expect(found ?? "none" == value)
    }

    @Test(arguments: ["A", "A=", "A=1", "A=\"1\"", "='1'", "A ='1'", "A='1", "A='1'2", "broken\nA='1'"])
    func otherLinesAreRefused(text: String) {
        #expect(throws: StartFailure(.config, "couldn't parse env file: line 1 is not of the form NAME='value'")) {
            try EnvironmentFile(Array(text.utf8), path: "f").value(of: "A")
        }
    }

    @Test func onlyRegularFilesWithinTheVolumeAreRead() async throws {
        try await Scratch.awaiting { root in
            func values(_ path: String, key: String = "A", isOptional: Bool = false) async throws -> [String] {
                let selector = CoreV1.FileKeySelector {
                    $0.volumeName = "v"
                    $0.path = path
                    $0.key = key
                    $0.optional = isOptional
                }
                let variable = CoreV1.EnvVar { $0.valueFrom = CoreV1.EnvVarSource { $0.fileKeyRef = selector } }
                let builder = EnvironmentBuilder(
                    fields: PodFields(pod: makePod(), node: SimulatedPod.node, podIPs: []),
                    references: ReferencedObjects(),
                    files: try await EnvironmentFile.read([selector], volumes: ["v": root + "/v"])
                )
                return try builder.build(CoreV1.Container { $0.env = [variable] }).map(\.value)
            }
            let directory = try ConfinedDirectory(creating: root)
            try directory.write(Array("A='host'".utf8), to: "secret")
            try directory.write(Array("A='pod'".utf8), to: "v/env")
            try directory.write(Array("A='pod'#".utf8) + [UInt8](repeating: 32, count: 1 << 20), to: "v/large")
            try Scratch.link(root + "/v/inner", to: "env")
            try Scratch.link(root + "/v/relative", to: "../secret")
            try Scratch.link(root + "/v/absolute", to: root)
            #expect(mkfifo(root + "/v/pipe", 0o600) == 0)
            #expect(try await values("inner") == ["pod"])
            #expect(try await values("env", key: "B", isOptional: true) == [])
            await #expect(throws: StartFailure.self) { try await values("env", key: "B") }
            for path in ["relative", "absolute/secret", "../secret", "pipe", "large"] {
                await #expect(throws: StartFailure.self, "\(path)") { try await values(path, isOptional: true) }
            }
        }
    }

    @Test func theNumberOfLinesIsLimited() throws {
        let full = [UInt8](repeating: UInt8(ascii: "\n"), count: 32_767) + Array("A='1'\n".utf8)
        #expect(try EnvironmentFile(full, path: "f").value(of: "A") == "1")
        let longer = EnvironmentFile(full + Array("B='2'".utf8), path: "f")
        #expect(throws: StartFailure.self) { try longer.value(of: "A") }
    }
}
