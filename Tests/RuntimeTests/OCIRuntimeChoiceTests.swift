import RPCMessages
import Testing
import Wire

@testable import Runtime

/// Which OCI runtime a container gets.
struct OCIRuntimeChoiceTests {
    private func choice(
        _ configuration: RuntimeConfiguration = RuntimeConfiguration(),
        kernel: (Int, Int) = (6, 1),
        installed: [String] = ["crun", "runc"]
    ) throws -> OCIRuntimeChoice {
        try OCIRuntimeChoice(configuration, kernel: kernel) { installed.contains($0) ? "/" + $0 : nil }
    }

    @Test func crunIsPreferredWhereItWorks() throws {
        #expect(try self.choice().usual == "/crun")
        #expect(try self.choice(installed: ["runc"]).usual == "/runc")
        #expect(try self.choice(installed: ["crun"]).fallback == "/crun")
        #expect(try self.choice(kernel: (5, 10)).usual == "/runc")
        #expect(try self.choice(RuntimeConfiguration(foreignShimPath: "/shim")).usual == "/runc")
        #expect(try self.choice(RuntimeConfiguration(ociRuntime: "runc")).usual == "/runc")
        #expect(try self.choice(RuntimeConfiguration(ociRuntime: "crun")).fallback == "/crun")
        #expect(throws: RuntimeError.self) { try self.choice(installed: []) }
    }

    @Test(arguments: ["nope", "/nope"])
    func aConfiguredRuntimeThatIsMissingIsNamed(name: String) {
        let missing = RuntimeConfiguration(ociRuntime: name).missingPrograms()
        #expect(missing.first?.what.hasPrefix("the OCI runtime \(name) is not installed") == true)
    }

    @Test func nestedAndRecursiveMountsGetRunc() throws {
        let handlers = RuntimeHandlers(try self.choice(), others: ["other": "/other"])
        var sandbox = SandboxRecord(
            id: "a",
            configuration: CRI.PodSandboxConfig(),
            runtimeHandler: "",
            createdAt: 0,
            cgroupParent: ""
        )
        let plain = CRI.ContainerConfig()
        let recursive = CRI.ContainerConfig {
            $0.mounts = [
                CRI.Mount {
                    $0.containerPath = "/a"
                    $0.recursiveReadOnly = true
                }
            ]
        }
        #expect(handlers.program(for: plain, in: sandbox, layers: []) == "/crun")
        #expect(handlers.program(for: recursive, in: sandbox, layers: []) == "/runc")
        let nested = CRI.ContainerConfig { $0.mounts = [CRI.Mount { $0.containerPath = "/etc" }] }
        #expect(handlers.program(for: nested, in: sandbox, layers: []) == "/runc")
        #expect(handlers.names == ["", "crun", "martlet", "other", "runc"])
        for name in ["runc", "crun"] {
            sandbox.runtimeHandler = name
            #expect(handlers.program(for: plain, in: sandbox, layers: []) == "/" + name)
            #expect(handlers.program(for: nested, in: sandbox, layers: []) == "/runc")
        }
        sandbox.runtimeHandler = "other"
        #expect(handlers.program(for: plain, in: sandbox, layers: []) == "/other")
    }
}
