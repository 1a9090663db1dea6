import RPC
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// A runtime whose answers lack something.
struct CRIClientTests {
    private static func errorMessage(_ body: () async throws -> Void) async -> String {
        do {
            try await body()
            return ""
        } catch {
            return "\(error)"
        }
    }

    @Test func aRuntimeSaysWhoItIs() async throws {
        let router = GRPCRouter()
        router.register(CRI.RuntimeService.version) { _, _ in
            CRI.VersionResponse {
                $0.version = "0.1.0"
                $0.runtimeName = "half"
                $0.runtimeApiVersion = "v1"
            }
        }
        router.register(CRI.RuntimeService.status) { _, _ in
            CRI.StatusResponse { $0.status.conditions = [CRI.RuntimeCondition { $0.type = "RuntimeReady" }] }
        }
        try await TestRuntime.run(router) { tools in
            let version = await Self.errorMessage { _ = try await tools.context.cri.version() }
            #expect(version.hasPrefix("not all fields are set in VersionResponse"))
            let status = await Self.errorMessage { _ = try await tools.context.cri.status() }
            #expect(status == "RuntimeReady or NetworkReady condition are not set")
        }
    }

    /// The source is `pullImageV1` in k8s.io/cri-client 1.36.
    @Test func aFailedPullNamesItsCodeUnlessThatIsUnknown() async throws {
        let router = GRPCRouter()
        router.register(CRI.ImageService.pullImage) { request, _ in
            throw GRPCStatus(request.image.image == "absent" ? .notFound : .unknown, "it failed")
        }
        try await TestRuntime.run(router) { tools in
            for (image, text) in ["absent": "rpc error: code = NotFound desc = it failed", "other": "it failed"] {
                let errorMessage = await Self.errorMessage {
                    _ = try await tools.context.cri.pullImage(
                        image,
                        auth: nil,
                        acceptsCached: false,
                        sandboxConfig: CRI.PodSandboxConfig()
                    )
                }
                #expect(errorMessage == text)
            }
        }
    }

    @Test func whatIsMadeHasAName() async throws {
        let router = GRPCRouter()
        router.register(CRI.RuntimeService.runPodSandbox) { _, _ in CRI.RunPodSandboxResponse() }
        router.register(CRI.RuntimeService.exec) { _, _ in CRI.ExecResponse() }
        try await TestRuntime.run(router) { tools in
            let config = CRI.PodSandboxConfig { $0.metadata.name = "p" }
            let sandbox = await Self.errorMessage { _ = try await tools.context.cri.runPodSandbox(config) }
            #expect(sandbox == "PodSandboxId is not set for sandbox \"p\"")
            #expect(
                await Self.errorMessage { _ = try await tools.context.cri.exec(CRI.ExecRequest()) } == "URL is not set"
            )
        }
    }
}
