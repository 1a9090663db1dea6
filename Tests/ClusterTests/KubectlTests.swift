import TestSupport
import Testing

/// The real kubectl against a real cluster.
@Suite(.serialized)
struct KubectlTests {
    @Test(.isolatedMachine) func workloadsRun() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("Kubectl/workloads-run")
        )
        let created = (output["apply"] ?? "").split(separator: "\n")
        #expect(created.count == 4 && created.allSatisfy { $0.hasSuffix(" created") }, "\(output)")
        #expect(output["wait"] == "pod/reader condition met", "\(output["wait"] ?? "")")
        #expect(output["overwritten"] == "patched\ncondition met\nserved", "\(output)")
        #expect(output["logs"] == "1 s3cret from-file", "\(output["logs"] ?? "")")
        #expect(
            output["rollout"] == """
                deployment.apps/hello env updated
                deployment "hello" successfully rolled out
                deployment.apps/hello rolled back
                deployment "hello" successfully rolled out
                """,
            "\(output["rollout"] ?? "")"
        )
        #expect(output["history"] == "same\nsame", "\(output["history"] ?? "")")
        #expect(output["describe"] == "same\nsame\nsame\nsame", "\(output["describe"] ?? "")")
        #expect(output["no reader"] == "error: write /dev/stdout: no space left on device\nstatus 1")
        #expect(output["scale"]?.hasSuffix("successfully rolled out") == true, "\(output["scale"] ?? "")")
        #expect(output["label"] == "pod/reader labeled\npod/reader")
        #expect(output["refused"]?.contains(#"volumeMounts[0].name: Not found: "absent""#) == true)
        #expect(output["back-off"] == "CrashLoopBackOff", "\(output["back-off"] ?? "")")
        #expect(
            output["delete"]
                == "deployment.apps \"hello\" deleted from default namespace\nNo resources found in default namespace."
        )
    }

    @Test(.isolatedMachine, .needs("/usr/bin/etcdctl")) func storeSpeaksEtcd() throws {
        let output = try IsolatedMachine.run(ShellScript.text("Kubectl/store-speaks-etcd"))
        #expect(output["put"] == "OK\na\nb", "\(output)")
        #expect(output["status"] == "1", "\(output["status"] ?? "")")
        #expect(output["envelope"]?.hasPrefix("k8s") == true, "\(output["envelope"] ?? "")")
        #expect(output["stranger"] == "refused")
    }
}
