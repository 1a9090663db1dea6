import TestSupport
import Testing

/// The autoscaler of the public introductions, on a real load.
struct LoadAutoscalingTests {
    @Test(.isolatedMachine, .long) func replicasFollowTheCPU() throws {
        let output = try IsolatedMachine.run(
            KubectlScript.start + #"""
                k set resources deploy web --requests cpu=10m --limits cpu=50m >/dev/null; settle
                k autoscale deploy web --min 2 --max 5 --cpu-percent 50 >/dev/null
                k patch hpa web -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}' >/dev/null
                has() { [ "$(k get deploy web -o jsonpath='{.status.readyReplicas}')" = $1 ]; }
                echo "== scaled"
                until_true has 2 && echo 2; pod=$(k get pods -o name | head -n 1)
                k exec $pod -- sh -c 'while [ ! -e /tmp/enough ]; do :; done' & load=$!
                until_true has 5 && echo 5
                k exec $pod -- sh -c ': > /tmp/enough'; wait $load
                until_true has 2 && echo 2
                k describe hpa web | grep -o 'New size: 2; .*'
                """#
        )
        let events = """
            New size: 2; reason: Current number of replicas below Spec.MinReplicas
            New size: 2; reason: All metrics below target
            """
        KubectlScript.compare(output, ["scaled": "2\n5\n2\n\(events)"])
    }

    /// Pods that count their requests, and tell of a queue whose length is in `/tmp/queue`.
    private static let instrumented = #"""
        timeout 100 $M up $F --detach --sample --feature-gates HPAScaleToZero=true >/dev/null
        k apply -f - >/dev/null <<'YAML'
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: scripts}
        data:
          hit: |
            #!/bin/busybox sh
            echo >> /tmp/hits; printf '\r\n'
          metrics: |
            #!/bin/busybox sh
            printf 'Content-Type: text/plain\r\n\r\n'
            echo "http_requests_total $(busybox wc -l < /tmp/hits)"; echo "queue $(busybox cat /tmp/queue)"
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata:
              labels: {app: web}
              annotations: {prometheus.io/scrape: "true", prometheus.io/path: /cgi-bin/metrics}
            spec:
              terminationGracePeriodSeconds: 0
              volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 0755}}]
              containers:
              - name: c
                image: martlet.local/hello:1
                command: [sh, -c, ": > /tmp/hits; echo 0 > /tmp/queue; exec httpd -f -p 8080 -h /www"]
                ports: [{containerPort: 8080}]
                volumeMounts: [{name: scripts, mountPath: /www/cgi-bin}]
        YAML
        k expose deploy web >/dev/null
        # autoscale DEPLOYMENT MIN METRIC; a change of the spec is looked at without waiting for the next period.
        autoscale() {
            k apply -f - <<< "{\"apiVersion\": \"autoscaling/v2\", \"kind\": \"HorizontalPodAutoscaler\",
                \"metadata\": {\"name\": \"$1\"}, \"spec\": {\"minReplicas\": $2, \"maxReplicas\": 3, \"metrics\": [$3],
                \"scaleTargetRef\": {\"apiVersion\": \"apps/v1\", \"kind\": \"Deployment\", \"name\": \"$1\"},
                \"behavior\": {\"scaleDown\": {\"stabilizationWindowSeconds\": 0}}}}" | grep -v ^horizontal
        }
        wants() { [ "$(k get deploy $1 -o jsonpath='{.spec.replicas}')" = $2 ]; }
        api=/apis/custom.metrics.k8s.io/v1beta1/namespaces/default

        """#

    @Test(.isolatedMachine) func replicasFollowWhatPodsExpose() throws {
        let output = try IsolatedMachine.run(
            Self.instrumented + #"""
                echo "== served"
                eventually kubectl get --raw "$api/pods/*/queue" | grep -o '"value":"[^"]*"'
                k get --raw "$api/pods/*/nothing"
                k get --raw "$api/pods/*/queue" --as system:serviceaccount:default:default | grep -o Forbidden
                echo "== to zero and back"
                queue() {
                    k exec deploy/web -- sh -c "echo $1 > /tmp/queue"
                    autoscale hello 0 '{"type": "Object", "object": {"metric": {"name": "queue"},
                        "describedObject": {"apiVersion": "v1", "kind": "Service", "name": "web"},
                        "target": {"type": "AverageValue", "averageValue": "'$2'"}}}'
                }
                queue 0 5; until_true wants hello 0 && echo 0
                queue 15 10; until_true wants hello 2 && echo 2
                echo "== requests"
                address=$(k get pods -l app=web -o jsonpath='{.items[0].status.podIP}')
                until [ -e $D/enough ]; do curl -sm 5 $address:8080/cgi-bin/hit; sleep 0.05; done & load=$!
                autoscale web 1 '{"type": "Pods", "pods": {"metric": {"name": "http_requests_per_second"},
                    "target": {"type": "AverageValue", "averageValue": "10m"}}}'
                until_true wants web 3; touch $D/enough; wait $load
                told() { k describe hpa web | grep -o 'New size: .*'; }; eventually told
                echo "== replaced"
                k create -f - >/dev/null <<< '{"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
                    "metadata": {"name": "v1beta2.custom.metrics.k8s.io"},
                    "spec": {"group": "custom.metrics.k8s.io", "version": "v1beta2", "groupPriorityMinimum": 100,
                        "versionPriority": 100, "service": {"namespace": "default", "name": "adapter"}}}'
                gone() { k get --raw "$api/pods/*/queue" | grep 'requested resource'; }; eventually gone
                """#
        )
        let expected = [
            "served": """
            "value":"0"
            Error from server (NotFound): the server could not find the metric nothing for pods (3 pods: not \
            running, or without the annotation prometheus.io/scrape and a port; 1 pod: no such series)
            Forbidden
            """,
            "to zero and back": "0\n2",
            "requests": "New size: 3; reason: pods metric http_requests_per_second above target",
            "replaced": "Error from server (NotFound): the server could not find the requested resource",
        ]
        KubectlScript.compare(output, expected)
    }
}
