import TestSupport
import Testing

/// The kubelet's own server: who may ask it, and what it answers.
@Suite(.serialized)
struct KubeletServerTests {
    @Test(.isolatedMachine, .needs("/usr/bin/python3")) func usersMayWhatTheirRolesSay() throws {
        let output = try IsolatedMachine.run(
            """
            timeout 100 $M up $F --detach --sample >/dev/null
            kubectl config view --raw -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > $D/crt
            kubectl config view --raw -o jsonpath='{.users[0].user.client-key-data}' | base64 -d > $D/key
            node=$(k get nodes -o jsonpath='{.items[0].metadata.name}')
            k apply -f - >/dev/null <<'YAML'
            \(Self.probed)
            YAML
            running() { k get pod probed | grep Running; }; until_true running
            for name in nobody reader owner; do k create serviceaccount $name >/dev/null; done
            k create clusterrole metrics --verb=get --resource=nodes/metrics,nodes/stats >/dev/null
            k create clusterrole proxy --verb='*' --resource=nodes/proxy,nodes/log >/dev/null
            k create clusterrolebinding reader --clusterrole=metrics --serviceaccount=default:reader >/dev/null
            k create clusterrolebinding owner --clusterrole=proxy --serviceaccount=default:owner >/dev/null
            # The kubelet remembers a refusal.
            until_true k auth can-i get nodes --subresource=proxy --as=system:serviceaccount:default:owner
            ask() { curl -sk -m 20 -w ' %{http_code}\\n' "$@"; }
            kubelet=https://127.0.0.1:10250
            code() { ask -o /dev/null "$@"; }
            echo "== nobody"
            ask $kubelet/pods; ask -H 'Authorization: Bearer nonsense' $kubelet/pods
            ask -H "Authorization: Bearer $(kubectl create token nobody)" $kubelet/metrics
            for name in reader owner; do
                echo "== $name"
                token="Authorization: Bearer $(kubectl create token $name)"
                for path in \(Self.paths.joined(separator: " ")); do
                    echo $path$(code -H "$token" $kubelet/$path)
                done
            done
            echo "== run"
            ask -X POST -H "$token" "$kubelet/run/default/probed/c?cmd=hostname"
            ask -X POST -H "$token" "$kubelet/run/default/probed/c?cmd=busybox%20grep%20Seccomp:%20/proc/1/status"
            echo "== admin"
            admin() { ask --cert $D/crt --key $D/key $kubelet/$1; }
            admin configz | python3 -c 'import json,sys
            c = json.loads(sys.stdin.read().rsplit(" ", 1)[0])["kubeletconfig"]
            print(c["seccompDefault"], c["podPidsLimit"], end=" ")
            print(c["authorization"]["mode"], c["authentication"]["webhook"], c["maxPods"], c["evictionHard"])'
            admin metrics/none; admin logs/ | grep -o '<a href="pods/">'; admin logs/../../etc/passwd
            echo "== metrics"
            for path in metrics metrics/resource metrics/cadvisor; do
                admin $path | grep -oE '^[a-z_]+' | sort -u | tr '\\n' ' '; echo
            done
            probed() { admin metrics/probes | grep -q failed && admin metrics/probes | grep -q successful; }
            until_true probed; admin metrics/probes | sed -E 's/pod_uid="[^"]*"/UID/; s/ [0-9]+$//' | grep prober_
            echo "== proxied"
            k get --raw /api/v1/nodes/$node/proxy/metrics/resource \\
                | sed -nE 's/^(container_cpu_usage_seconds_total\\{.*pod="probed"\\}) [0-9.e-]+$/\\1/p'
            """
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
            "reader": Self.codes([200, 200, 200, 403, 403, 403, 403]),
            "owner": Self.codes([403, 403, 403, 200, 200, 200, 200]),
            "run": "probed\n 200\nSeccomp:\t2\n 200",
            "metrics": """
            kubelet_desired_pods kubelet_http_requests_total kubelet_node_name kubelet_running_containers \
            kubelet_running_pods kubernetes_build_info\u{20}
            container_cpu_usage_seconds_total container_memory_working_set_bytes container_start_time_seconds \
            node_cpu_usage_seconds_total node_memory_working_set_bytes pod_cpu_usage_seconds_total \
            pod_memory_working_set_bytes resource_scrape_error\u{20}
            container_cpu_usage_seconds_total container_fs_inodes_total container_fs_usage_bytes container_last_seen \
            container_memory_rss container_memory_usage_bytes container_memory_working_set_bytes \
            container_network_receive_bytes_total container_network_receive_errors_total \
            container_network_transmit_bytes_total container_network_transmit_errors_total machine_cpu_cores \
            machine_memory_bytes\u{20}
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
        let start = "True 4096 Webhook {'enabled': True, 'cacheTTL': '2m0s'} 110 {"
        #expect(admin.first?.hasPrefix(start) == true, "\(admin)")
        #expect(admin.first?.contains("'memory.available': '100Mi'") == true, "\(admin)")
    }

    private static let paths = [
        "metrics", "metrics/resource", "stats/summary", "pods", "configz", "healthz", "logs/",
    ]

    private static func codes(_ codes: [Int]) -> String {
        zip(Self.paths, codes).map { "\($0) \($1)" }.joined(separator: "\n")
    }

    private static let probed = """
        apiVersion: v1
        kind: Pod
        metadata: {name: probed}
        spec:
          containers:
          - name: c
            image: martlet.local/hello:1
            command: [busybox, sh, -c, "while true; do busybox sleep 1; done"]
            livenessProbe: {exec: {command: [busybox, "true"]}, periodSeconds: 1, timeoutSeconds: 60}
            readinessProbe: {exec: {command: [busybox, "false"]}, periodSeconds: 1, timeoutSeconds: 60}
        """
}
