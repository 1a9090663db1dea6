import Linux
import RPCMessages
import Testing
import Wire

@testable import Runtime

/// Devices of the Container Device Interface.
final class CDITests {
    private let root = "/tmp/martlet-cdi-\(UInt64.random(in: 0...UInt64.max))"

    init() throws {
        let files = [
            "etc/broken.json": "{",
            "etc/old.json": #"{"kind":"d.io/gpu","devices":[{"name":"a","containerEdits":{"env":["A=old"]}}]}"#,
            "run/gpu.yaml": """
            kind: d.io/gpu
            containerEdits:
              hooks: [{hookName: createContainer, path: /bin/true}]
              mounts: [{hostPath: /opt/lib, containerPath: /lib, options: [bind, ro]}]
            devices:
            - {name: a, containerEdits: {env: [A=new], deviceNodes: [{path: /dev/gpu, hostPath: /dev/null}]}}
            - {name: b, containerEdits: {additionalGids: [44]}}
            - {name: gone, containerEdits: {deviceNodes: [{path: /dev/no-such-device}]}}
            """,
        ]
        for (name, text) in files {
            try Files.makeDirectories(Files.parent("\(self.root)/\(name)"))
            try Files.write(Array(text.utf8), to: "\(self.root)/\(name)")
        }
    }

    deinit { try? Files.removeTree(self.root) }

    private func container(with names: [String]) throws -> OCISpecification {
        let json = """
            {"ociVersion": "1.0.2", "root": {"path": "rootfs", "readonly": false}, "annotations": {},
             "process": {"terminal": false, "user": {"uid": 7, "gid": 7}, "args": [], "env": ["A=own", "AB=own"],
                         "cwd": "/", "noNewPrivileges": true},
             "mounts": [{"destination": "/lib/own", "type": "bind", "source": "/x", "options": []}],
             "linux": {"namespaces": [], "resources": {"devices": []}, "cgroupsPath": "", "devices": [],
                       "maskedPaths": [], "readonlyPaths": []}}
            """
        var specification = try JSONFile.decode(OCISpecification.self, from: Array(json.utf8), "the container")
        let config = CRI.ContainerConfig { $0.cdiDevices = names.map { name in CRI.CDIDevice { $0.name = name } } }
        for edits in try CDIEdits.resolve(for: config, in: ["\(self.root)/etc", "\(self.root)/run"]) {
            try edits.apply(to: &specification)
        }
        return specification
    }

    @Test func devicesEditTheirContainer() throws {
        let container = try self.container(with: ["d.io/gpu=a", "d.io/gpu=b"])
        #expect(container.process.env == ["AB=own", "A=new"])
        #expect(container.process.user.additionalGids == [44])
        #expect(container.mounts.map(\.destination) == ["/lib", "/lib/own"])
        #expect(container.hooks?["createContainer"]?.map(\.path) == ["/bin/true"])
        #expect(container.linux.devices.map { "\($0.path) \($0.type) \($0.major):\($0.minor)" } == ["/dev/gpu c 1:3"])
        #expect(container.linux.resources.devices?.map { $0.allow && $0.minor == 3 } == [true])
    }

    @Test(arguments: [("d.io/gpu=z", "unresolvable CDI devices d.io/gpu=z"), ("d.io/gpu=gone", "is no device node")])
    func aDeviceThatIsNotThereIsAnError(name: String, message: String) {
        let error = #expect(throws: RuntimeError.self) { try self.container(with: [name]) }
        #expect(error.map { "\($0)".contains(message) } == true)
    }
}
