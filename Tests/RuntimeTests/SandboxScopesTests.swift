import RPCMessages
import Testing
import Wire

@testable import Runtime

/// The cgroups of containers with the systemd driver.
struct SandboxScopesTests {
    @Test(arguments: [
        ("/a.slice/a-b.slice/a-b-podu_1.slice", "/a.slice/a-b.slice/a-b-podu_1.slice/martlet-pod-s.scope"),
        ("a-b.slice", "/a.slice/a-b.slice/martlet-pod-s.scope"),
        ("/a.slice/kubepods/podu-1", nil), ("/", nil),
    ]) func onlyASliceGetsAScope(parent: String, expected: String?) {
        let config = CRI.PodSandboxConfig()
        let record = SandboxRecord(
            id: "s",
            configuration: config,
            runtimeHandler: "",
            createdAt: 1,
            cgroupParent: parent
        )
        #expect(SandboxScopes.cgroup(of: record) == expected)
    }
}
