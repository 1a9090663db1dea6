import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

/// Controllers and scheduler against the real API server over its real wire.
struct ControlPlaneTests {
    private static func deployment(_ image: String = "nginx:1", replicas: Int32 = 3) -> AppsV1.Deployment {
        AppsV1.Deployment {
            $0.metadata.namespace = "default"
            $0.metadata.name = "web"
            $0.spec.replicas = replicas
            $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "web"] }
            $0.spec.template.metadata.labels = ["app": "web"]
            $0.spec.template.spec.containers = [
                CoreV1.Container {
                    $0.name = "c"
                    $0.image = image
                }
            ]
        }
    }

    private static let service = CoreV1.Service {
        $0.metadata.namespace = "default"
        $0.metadata.name = "web"
        $0.spec.selector = ["app": "web"]
        $0.spec.ports = [CoreV1.ServicePort { $0.port = 80 }]
    }

    private static func pods(_ plane: ControlPlane) async throws -> [CoreV1.Pod] {
        let options = ListOptions(labelSelector: "app=web")
        return try await plane.client.list(CoreV1.Pod.self, namespace: "default", options).items
    }

    private static func isDone(_ plane: ControlPlane) async throws -> Bool {
        let deployment = try await plane.client.get(AppsV1.Deployment.self, namespace: "default", name: "web")
        let wanted = deployment.spec.replicas ?? 1
        let status = deployment.status
        return status.observedGeneration == deployment.metadata.generation && status.updatedReplicas == wanted
            && status.availableReplicas == wanted && status.replicas == wanted
    }

    @Test(.timeLimit(.minutes(2))) func deploymentBecomesServedPods() async throws {
        try await ControlPlane.run(nodes: 2) { plane in
            try await plane.client.create(Self.service)
            try await plane.client.create(Self.deployment())
            try await eventually("the deployment must become available") { try await Self.isDone(plane) }
            let pods = try await Self.pods(plane)
            #expect(pods.count == 3)
            #expect(Set(pods.map(\.spec.nodeName)) == ["n0", "n1"])
            try await eventually("all pods must be served") {
                let options = ListOptions(labelSelector: "kubernetes.io/service-name=web")
                let slices = try await plane.client.list(DiscoveryV1.EndpointSlice.self, namespace: "default", options)
                let endpoints = try? await plane.client.get(CoreV1.Endpoints.self, namespace: "default", name: "web")
                return slices.items.flatMap(\.endpoints).count { $0.conditions.ready == true } == 3
                    && endpoints?.subsets.first?.addresses.count == 3
            }
            try await eventually("events must tell of it") {
                let events = try await plane.client.list(CoreV1.Event.self, namespace: "default").items
                let reasons = events.map(\.reason)
                return events.count { $0.reason == "Scheduled" && $0.action == "Binding" } == 3
                    && reasons.count { $0 == "SuccessfulCreate" } == 3
                    && reasons.contains("ScalingReplicaSet")
            }
            let map = try await plane.client.get(CoreV1.ConfigMap.self, namespace: "default", name: "kube-root-ca.crt")
            #expect(map.data["ca.crt"]?.contains("BEGIN CERTIFICATE") == true)
            let node = try await plane.client.get(CoreV1.Node.self, name: "n0")
            #expect(node.spec.podCIDR.hasPrefix("10.244."))
        }
    }

    @Test(.timeLimit(.minutes(2))) func rolloutReplacesPodsAndDeletionRemovesThem() async throws {
        try await ControlPlane.run { plane in
            try await plane.client.create(Self.deployment())
            try await eventually("the deployment must become available") { try await Self.isDone(plane) }
            let patch = #"{"spec":{"template":{"spec":{"containers":[{"name":"c","image":"nginx:2"}]}}}}"#
            try await plane.client.patch(
                AppsV1.Deployment.self,
                namespace: "default",
                name: "web",
                patchType: .strategicMerge,
                bytes: Array(patch.utf8)
            )
            try await eventually("the rollout must end") { try await Self.isDone(plane) }
            let pods = try await Self.pods(plane).filter { $0.metadata.deletionTimestamp == nil }
            #expect(pods.count == 3 && pods.allSatisfy { $0.spec.containers[0].image == "nginx:2" })
            try await plane.client.delete(AppsV1.Deployment.self, namespace: "default", name: "web")
            try await eventually("all pods must go") { try await Self.pods(plane).isEmpty }
            let sets = try await plane.client.list(AppsV1.ReplicaSet.self, namespace: "default")
            #expect(sets.items.isEmpty)
        }
    }

    /// What `kubectl drain` does: the next pod may go when another has taken the last one's place.
    @Test(.timeLimit(.minutes(2))) func evictionsFollowOneAnother() async throws {
        try await ControlPlane.run { plane in
            try await plane.client.create(
                PolicyV1.PodDisruptionBudget {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = "b"
                    $0.spec.maxUnavailable = IntStr.IntOrString(1)
                    $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["app": "web"] }
                }
            )
            try await plane.client.create(Self.deployment())
            try await eventually("the deployment must become available") { try await Self.isDone(plane) }
            let names = try await Self.pods(plane).map(\.metadata.name)
            for name in names {
                let eviction = PolicyV1.Eviction {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = name
                }
                try await eventually("\(name) must be evicted") {
                    do {
                        _ = try await plane.client.create(
                            subresource: "eviction",
                            of: CoreV1.Pod.self,
                            namespace: "default",
                            name: name,
                            eviction
                        )
                        return true
                    } catch let error as StatusError where error.reason == .tooManyRequests {
                        return false
                    }
                }
            }
            try await eventually("others must have taken their places") {
                let present = try await Self.pods(plane).map(\.metadata.name)
                return present.count == 3 && Set(names).isDisjoint(with: present)
            }
        }
    }

    @Test(.timeLimit(.minutes(2))) func namespaceGoesWithAllItsContents() async throws {
        try await ControlPlane.run { plane in
            try await plane.client.create(CoreV1.Namespace { $0.metadata.name = "team" })
            var deployment = Self.deployment()
            deployment.metadata.namespace = "team"
            try await eventually("the account must be made before pods can be") {
                (try? await plane.client.get(CoreV1.ServiceAccount.self, namespace: "team", name: "default")) != nil
            }
            try await plane.client.create(deployment)
            try await eventually("pods must run") {
                let pods = try await plane.client.list(CoreV1.Pod.self, namespace: "team")
                return pods.items.count { $0.status.phase == "Running" } == 3
            }
            try await plane.client.delete(CoreV1.Namespace.self, name: "team")
            try await eventually("the namespace must go") {
                do {
                    _ = try await plane.client.get(CoreV1.Namespace.self, name: "team")
                    return false
                } catch let error as StatusError where error.isNotFound {
                    return true
                }
            }
            #expect(try await plane.client.list(CoreV1.Pod.self, namespace: "team").items.isEmpty)
            #expect(try await plane.client.list(CoreV1.ConfigMap.self, namespace: "team").items.isEmpty)
        }
    }

    @Test(.timeLimit(.minutes(2))) func podThatFitsNowhereSaysWhyAndGoesWhenThereIsRoom() async throws {
        try await ControlPlane.run { plane in
            func pod(_ name: String) -> CoreV1.Pod {
                CoreV1.Pod {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = name
                    $0.spec.containers = [
                        CoreV1.Container {
                            $0.name = "c"
                            $0.image = "nginx"
                            $0.resources.requests["cpu"] = Resource.Quantity { $0.string = "3" }
                        }
                    ]
                }
            }
            try await eventually("the first must run") {
                _ = try? await plane.client.create(pod("first"))
                let found = try? await plane.client.get(CoreV1.Pod.self, namespace: "default", name: "first")
                return found?.status.phase == "Running"
            }
            try await plane.client.create(pod("second"))
            try await eventually("the second must say why it waits") {
                let second = try await plane.client.get(CoreV1.Pod.self, namespace: "default", name: "second")
                let condition = second.status.conditions.first { $0.type == "PodScheduled" }
                return condition?.status == "False" && condition?.reason == "Unschedulable"
                    && condition?.message.hasPrefix("0/1 nodes are available: 1 Insufficient cpu. ") == true
                    && condition?.observedGeneration == 1
            }
            try await plane.client.delete(CoreV1.Pod.self, namespace: "default", name: "first")
            try await eventually("the second must run") {
                let second = try await plane.client.get(CoreV1.Pod.self, namespace: "default", name: "second")
                return second.status.phase == "Running"
            }
            try await Self.expectAPodToWaitForItsDevice(plane.client)
        }
    }

    /// An extended resource gets a claim, which is replaced when its device fails. The pod is nominated meanwhile.
    private static func expectAPodToWaitForItsDevice(_ client: KubernetesClient) async throws {
        func create<Object: BuiltInObject>(_: Object.Type, in namespace: String = "", _ spec: String) async throws {
            let json = #"{"metadata": {"namespace": "\#(namespace)", "name": "gpu"}, "spec": {\#(spec)}}"#
            try await client.create(Object(json: Array(json.utf8)))
        }
        func pod() async throws -> CoreV1.Pod {
            try await client.get(CoreV1.Pod.self, namespace: "default", name: "gpu")
        }
        let slice = """
            "driver": "d.io", "allNodes": true, "pool": {"name": "p", "resourceSliceCount": 1},
            "devices": [{"name": "d", "bindingConditions": ["Up"], "bindingFailureConditions": ["Down"]}]
            """
        let containers = #""containers": [{"name": "c", "image": "nginx", "resources": {"limits": {"d.io/gpu": "1"}}}]"#
        try await create(ResourceV1.ResourceSlice.self, slice)
        try await create(ResourceV1.DeviceClass.self, #""extendedResourceName": "d.io/gpu""#)
        try await create(CoreV1.Pod.self, in: "default", containers)
        var name = ""
        for condition in ["Down", "Up"] {
            try await eventually("the pod must wait for a new claim") { [name] in
                try await pod().status.extendedResourceClaimStatus?.resourceClaimName ?? name != name
            }
            let waiting = try await pod()
            #expect(waiting.spec.nodeName.isEmpty && !waiting.status.nominatedNodeName.isEmpty)
            name = try #require(waiting.status.extendedResourceClaimStatus?.resourceClaimName)
            var claim = try await client.get(ResourceV1.ResourceClaim.self, namespace: "default", name: name)
            let status = """
                {"driver": "d.io", "pool": "p", "device": "d", "conditions": [{"type": "\(condition)",
                 "status": "True", "reason": "R", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}
                """
            claim.status.devices = [try ResourceV1.AllocatedDeviceStatus(json: Array(status.utf8))]
            try await client.updateStatus(claim)
        }
        try await eventually("the pod must be bound") { try await !pod().spec.nodeName.isEmpty }
        #expect(try await pod().status.nominatedNodeName.isEmpty)
        let claims = try await client.list(ResourceV1.ResourceClaim.self, namespace: "default").items
        #expect(claims.map(\.metadata.name) == [name])
    }

    /// The node controllers' account may read no leases, nor write much.
    @Test(.timeLimit(.minutes(2))) func aSilentNodeLosesItsPods() async throws {
        var options = NodeLifecycleOptions()
        options.monitorPeriod = .seconds(2)
        options.monitorGracePeriod = .seconds(4)
        try await ControlPlane.run(nodes: 2, nodeLifecycle: options) { plane in
            try await plane.client.create(
                CoreV1.Pod {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = "web"
                    $0.spec.nodeName = "n1"
                    $0.spec.tolerations = [SimulatedNodes.toleration(seconds: 1)]
                    $0.spec.containers = [
                        CoreV1.Container {
                            $0.name = "c"
                            $0.image = "nginx"
                        }
                    ]
                }
            )
            try await eventually("the pod must go") {
                try await Self.speak(for: "n0", plane.client)
                return try await plane.client.list(CoreV1.Pod.self, namespace: "default").items.isEmpty
            }
            let taints = try await plane.client.get(CoreV1.Node.self, name: "n1").spec.taints
            #expect(taints.contains { $0.key == "node.kubernetes.io/unreachable" && $0.effect == "NoExecute" })
        }
    }

    /// Reports a node as its kubelet does.
    private static func speak(for name: String, _ client: KubernetesClient) async throws {
        var node = try await client.get(CoreV1.Node.self, name: name)
        for place in node.status.conditions.indices where node.status.conditions[place].type == "Ready" {
            node.status.conditions[place].status = "True"
            node.status.conditions[place].lastHeartbeatTime = MetaV1.Time(SystemWallClock().now())
        }
        do {
            try await client.updateStatus(node)
        } catch let error as StatusError where error.isConflict {
            // A controller has something to say of the node, too.
            return
        }
    }
}
