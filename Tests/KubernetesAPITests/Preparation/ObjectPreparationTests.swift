import APIRules
import KubernetesAPI
import Testing
import Wire

struct ObjectPreparationTests {
    @Test func jobsFindTheirPodsByUID() throws {
        var job = try object(
            BatchV1.Job.self,
            """
            {"metadata":{"name":"j","namespace":"n","uid":"u1"},"spec":{"template":{"spec":{"restartPolicy":"Never",
            "containers":[{"name":"c","image":"i"}]}}}}
            """
        )
        Defaults.apply(to: &job)
        ObjectPreparation.create(&job.underlying)
        #expect(job.spec.selector?.matchLabels == ["batch.kubernetes.io/controller-uid": "u1"])
        #expect(
            job.spec.template.metadata.labels == [
                "batch.kubernetes.io/controller-uid": "u1", "controller-uid": "u1", "job-name": "j",
                "batch.kubernetes.io/job-name": "j",
            ]
        )
        #expect(job.metadata.labels == job.spec.template.metadata.labels)
        let resource = try #require(BatchV1.Job.resourceDefinition)
        #expect(Validation.create(job.underlying, resource).isEmpty)
    }

    @Test(arguments: [false, true]) func aLaterDefaultComesOnlyWithAChangeOfTheSpec(isScaled: Bool) throws {
        var old = try object(AppsV1.StatefulSet.self, #"{"spec":{"replicas":2}}"#)
        Defaults.apply(to: &old)
        old.spec.updateStrategy.rollingUpdate?.maxUnavailable = nil
        var set = old
        if isScaled { set.spec.replicas = 3 }
        Defaults.apply(to: &set)
        ObjectPreparation.update(&set.underlying, from: old.underlying, subresource: "")
        #expect((set == old) == !isScaled)
        #expect(set.spec.updateStrategy.rollingUpdate?.maxUnavailable?.intVal == (isScaled ? 1 : nil))
    }

    @Test(arguments: ["", "node"]) func onlyABoundPodKeepsItsClaimForExtendedResources(node: String) throws {
        var old = try object(CoreV1.Pod.self, #"{"status":{"extendedResourceClaimStatus":{"resourceClaimName":"c"}}}"#)
        old.spec.nodeName = node
        var pod = old
        pod.status.extendedResourceClaimStatus = nil
        ObjectPreparation.update(&pod.underlying, from: old.underlying, subresource: "status")
        #expect(pod.status.extendedResourceClaimStatus?.resourceClaimName == (node.isEmpty ? nil : "c"))
    }

    @Test func jobsWithAManualSelectorKeepIt() throws {
        var job = try object(BatchV1.Job.self, #"{"metadata":{"uid":"u"},"spec":{"manualSelector":true}}"#)
        ObjectPreparation.create(&job.underlying)
        #expect(job.spec.selector == nil)
    }

    @Test func daemonSetsCountTheirTemplates() throws {
        let key = "deprecated.daemonset.template.generation"
        var old = AppsV1.DaemonSet()
        ObjectPreparation.create(&old.underlying)
        #expect(old.metadata.annotations[key] == "1")
        var new = old
        new.metadata.annotations = [:]
        new.spec.template.spec.hostNetwork = true
        ObjectPreparation.update(&new.underlying, from: old.underlying, subresource: "")
        #expect(new.metadata.annotations[key] == "2")
        ObjectPreparation.update(&new.underlying, from: new.underlying, subresource: "")
        #expect(new.metadata.annotations[key] == "2")
    }

    @Test func namespacesKeepTheirFinalizers() throws {
        let old = CoreV1.Namespace { $0.spec.finalizers = ["kubernetes"] }
        var new = CoreV1.Namespace()
        ObjectPreparation.update(&new.underlying, from: old.underlying, subresource: "")
        #expect(new.spec.finalizers == ["kubernetes"])
    }

    @Test func secretsTakeInTheirTexts() throws {
        var secret = try object(CoreV1.Secret.self, #"{"stringData":{"a":"b"},"data":{"a":"eA==","c":"ZA=="}}"#)
        Defaults.apply(to: &secret)
        #expect(secret.data == ["a": Array("b".utf8), "c": Array("d".utf8)])
        #expect(secret.stringData.isEmpty)
    }

    /// The annotations of old clients go on to confine containers.
    @Test func appArmorAnnotationsBecomeFields() throws {
        let prefix = "container.apparmor.security.beta.kubernetes.io/"
        var pod = try object(
            CoreV1.Pod.self,
            """
            {"metadata":{"annotations":{"\(prefix)a":"localhost/deny-write","\(prefix)c":"nonsense"}},
             "spec":{"securityContext":{"appArmorProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"a"},
             {"name":"b","securityContext":{"appArmorProfile":{"type":"Unconfined"}}},{"name":"c"},{"name":"d"}]}}
            """
        )
        #expect(AppArmorAnnotation.align(&pod) == [prefix + "a", prefix + "c"])
        let profiles = pod.spec.containers.map { $0.securityContext?.appArmorProfile }
        #expect(profiles.map { $0?.type } == ["Localhost", "Unconfined", nil, nil])
        #expect(profiles.first??.localhostProfile == "deny-write")
        #expect(pod.metadata.annotations.count == 2)
        let aligned = pod
        #expect(AppArmorAnnotation.align(&pod) == [prefix + "c"])
        #expect(pod == aligned)
    }

    @Test func affinityIsToLabelsThatThePodHas() throws {
        let term =
            #"{"topologyKey":"zone","labelSelector":{},"matchLabelKeys":["hash","none"],"#
            + #""mismatchLabelKeys":["tenant"]}"#
        var pod = try object(
            CoreV1.Pod.self,
            """
            {"metadata":{"labels":{"hash":"h1","tenant":"t1"}},"spec":{"affinity":{
             "podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[\(term),{"matchLabelKeys":["hash"]}]},
             "podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"podAffinityTerm":\(term)}]}}}}
            """
        )
        AffinityKeys.resolve(in: &pod)
        let near = try #require(pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution)
        let expressions = try #require(near.first?.labelSelector?.matchExpressions)
        #expect(expressions.map(\.key) == ["hash", "tenant"])
        #expect(expressions.map(\.operator) == ["In", "NotIn"])
        #expect(expressions.map(\.values) == [["h1"], ["t1"]])
        #expect(near.last?.labelSelector == nil)
        let far = pod.spec.affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution.first
        #expect(far?.podAffinityTerm.labelSelector?.matchExpressions == expressions)
    }
}
