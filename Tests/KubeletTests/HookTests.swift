import Core
import KubernetesAPI
import RPC
import RPCMessages
import Synchronization
import TestSupport
import Testing
import Transport
import Wire

@testable import Kubelet

/// Hooks of a container's life.
struct HookTests {
    private static func run(
        _ hook: CoreV1.LifecycleHandler,
        timeout: Duration? = nil,
        _ tools: PodTools
    ) async -> Result<Void, OperationError> {
        var pod = makePod("c")
        pod.status.podIPs = [CoreV1.PodIP { $0.ip = "127.0.0.1" }]
        let machine = PodMachine(pod: pod, node: SimulatedPod.node, now: Instant(nanosecondsSinceEpoch: 0))
        let operation = PodOperation(tools: tools, shared: .init(), snapshot: PodSnapshot(machine))
        return await operation.hooks.run(hook, of: pod.spec.containers[0], id: "c1", timeout: timeout)
    }

    private static func isSuccess(_ result: Result<Void, OperationError>) -> Bool {
        if case .success = result { return true }
        return false
    }

    private static func get(_ port: Int32) -> CoreV1.LifecycleHandler {
        CoreV1.LifecycleHandler {
            $0.httpGet = CoreV1.HTTPGetAction {
                $0.path = "/bye"
                $0.port = IntStr.IntOrString { $0.intVal = port }
            }
        }
    }

    @Test func anyAnswerOverHTTPWillDo() async throws {
        let asked = Mutex<[String]>([])
        let pages = ContainerListener.Pages { head in
            asked.withLock { $0.append("\(head.path) \(head.headers.first("user-agent") ?? "")") }
            return (500, [:])
        }
        let closed = try await ContainerListener.closedPort()
        try await TestRuntime.run(GRPCRouter()) { tools in
            try await ContainerListener.run(pages) { port in
                #expect(Self.isSuccess(await Self.run(Self.get(port), tools)))
            }
            #expect(!Self.isSuccess(await Self.run(Self.get(closed), tools)), "nobody answers")
        }
        #expect(asked.withLock { $0 } == ["/bye kube-lifecycle/1.37"])
    }

    @Test func httpsFallsBackToHTTPWithoutCredentials() async throws {
        let asked = Mutex<[String?]>([])
        let pages = ContainerListener.Pages { head in
            asked.withLock { $0.append(head.headers.first("authorization")) }
            return (200, [:])
        }
        try await TestRuntime.run(GRPCRouter()) { tools in
            try await ContainerListener.run(pages) { port in
                var hook = Self.get(port)
                hook.httpGet?.scheme = .https
                hook.httpGet?.httpHeaders = [
                    CoreV1.HTTPHeader {
                        $0.name = "Authorization"
                        $0.value = "secret"
                    }
                ]
                #expect(Self.isSuccess(await Self.run(hook, tools)))
            }
        }
        #expect(asked.withLock { $0 } == [nil])
    }

    @Test func commandsMustSucceed() async throws {
        let router = GRPCRouter()
        router.register(CRI.RuntimeService.execSync) { request, _ in
            CRI.ExecSyncResponse { $0.exitCode = request.cmd == ["true"] ? 0 : 3 }
        }
        try await TestRuntime.run(router) { tools in
            for (command, isSuccess) in [("true", true), ("false", false)] {
                let hook = CoreV1.LifecycleHandler { $0.exec = CoreV1.ExecAction { $0.command = [command] } }
                #expect(Self.isSuccess(await Self.run(hook, tools)) == isSuccess)
            }
        }
    }

    @Test(.timeLimit(.minutes(5))) func sleepEndsWithTheGrace() async throws {
        let clock = ManualWallClock()
        try await TestRuntime.run(GRPCRouter(), clock: clock) { tools in
            let hook = CoreV1.LifecycleHandler { $0.sleep = CoreV1.SleepAction { $0.seconds = .max } }
            async let result = Self.run(hook, timeout: .seconds(30), tools)
            try await clock.waitForSleeper()
            clock.advance(by: .seconds(29))
            #expect(clock.hasSleepers)
            clock.advance(by: .seconds(1))
            let ended = await result
            #expect(Self.isSuccess(ended))
        }
    }

    @Test func aConnectionIsNoHook() async throws {
        try await TestRuntime.run(GRPCRouter()) { tools in
            let hook = CoreV1.LifecycleHandler { $0.tcpSocket = CoreV1.TCPSocketAction() }
            #expect(!Self.isSuccess(await Self.run(hook, tools)))
        }
    }

    @Test func anyGraceReachesTheRuntime() async throws {
        let asked = Mutex<[Int64]>([])
        let router = GRPCRouter()
        router.register(CRI.RuntimeService.stopContainer) { request, _ in
            asked.withLock { $0.append(request.timeout) }
            return CRI.StopContainerResponse()
        }
        try await TestRuntime.run(router) { tools in
            try await tools.context.cri.stopContainer("c1", grace: .wished(seconds: .max))
        }
        #expect(asked.withLock { $0 } == [1_000_000_000])
    }
}
