import TestSupport
import Testing

/// The kubelet's own server: who may ask it, and what it answers.
@Suite(.serialized)
struct KubeletServerTests {
    @Test(.isolatedMachine, .needs("/usr/bin/python3")) func usersMayWhatTheirRolesSay() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text(
                "KubeletServer/users-may-what-their-roles-say",
                variables: ["kubelet_paths": Self.paths.joined(separator: " ")]
            )
        )
        let service = "system:serviceaccount:default"
        #expect(
            output["nobody"] == """
                Unauthorized 401
                Unauthorized 401
                Forbidden (user=\(service):nobody, verb=get, resource=nodes, subresource(s)=[metrics])
                 403
                """,
            "\(output)"
        )
        let expected = [
            "reader": Self.codes([200, 200, 200, 403, 403, 403, 403, 200, 403]),
            "owner": Self.codes([403, 403, 403, 200, 200, 200, 200, 403, 200]),
            "run": "probed\n 200\nSeccomp:\t2\n 200",
            "metrics": """
            container_cpu_usage_seconds_total container_memory_working_set_bytes container_start_time_seconds \
            node_cpu_usage_seconds_total node_memory_working_set_bytes pod_cpu_usage_seconds_total \
            pod_memory_working_set_bytes resource_scrape_error\u{20}
            container_cpu_usage_seconds_total container_memory_cache container_network_receive_packets_total \
            container_spec_cpu_shares kubelet_node_name kubelet_running_pods kubelet_runtime_operations_total\u{20}
            # HELP prober_probe_total Container probes, by result.
            # TYPE prober_probe_total counter
            prober_probe_total{container="c",namespace="default",pod="probed",UID,probe_type="Liveness",\
            result="successful"}
            prober_probe_total{container="c",namespace="default",pod="probed",UID,probe_type="Readiness",\
            result="failed"}
            """,
            "proxied": "container_cpu_usage_seconds_total{container=\"c\",namespace=\"default\",pod=\"probed\"}",
        ]
        KubectlScript.compare(output, expected)
        let admin = (output["admin"] ?? "").split(separator: "\n")
        let start = "KubeletConfiguration True 4096 Webhook {'enabled': True, 'cacheTTL': '2m0s'} 110 {"
        #expect(admin.first?.hasPrefix(start) == true, "\(admin)")
        #expect(admin.first?.contains("'memory.available': '100Mi'") == true, "\(admin)")
    }

    private static let paths = [
        "metrics", "metrics/resource", "stats/summary", "pods", "configz", "healthz", "logs/", "statusz", "flagz",
    ]

    private static func codes(_ codes: [Int]) -> String {
        zip(Self.paths, codes).map { "\($0) \($1)" }.joined(separator: "\n")
    }
}
