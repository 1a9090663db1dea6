import APIRules
import KubernetesAPI
import Testing
import Wire

/// What writers of valid objects are told, in Kubernetes' words and order.
struct ObjectWarningTests {
    private func warnings<T: TypedMessage>(_ type: T.Type, _ json: String) throws -> [String] {
        var value = try object(type, json)
        Defaults.apply(to: &value)
        return ObjectWarnings.texts(of: value.underlying)
    }

    @Test func podOfManyOldWays() throws {
        let pod = """
            {"metadata":{"name":"dotted.name","annotations":{"scheduler.alpha.kubernetes.io/critical-pod":"",
             "seccomp.security.alpha.kubernetes.io/pod":"runtime/default"}},
             "spec":{"nodeSelector":{"node-role.kubernetes.io/master":"","beta.kubernetes.io/os":"linux"},
             "containers":[{"name":"main","image":"app:1","env":[{"name":"A","value":"a"},{"name":"A","value":"b"}],
             "ports":[{"containerPort":80},{"containerPort":80}],"resources":{"requests":{"memory":0.5}}}]}}
            """
        #expect(
            try self.warnings(CoreV1.Pod.self, pod) == [
                "metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS "
                    + "label is recommended: [must not contain dots]",
                #"spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead"#,
                "spec.nodeSelector[node-role.kubernetes.io/master]: use "
                    + #""node-role.kubernetes.io/control-plane" instead"#,
                "metadata.annotations[scheduler.alpha.kubernetes.io/critical-pod]: non-functional in v1.16+; use the "
                    + #""priorityClassName" field instead"#,
                "metadata.annotations[seccomp.security.alpha.kubernetes.io/pod]: non-functional in v1.27+; use the "
                    + #""seccompProfile" field instead"#,
                #"spec.containers[0].resources.requests[memory]: fractional byte value "500m" is invalid, must be an "#
                    + "integer",
                #"spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply"#,
                "spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]",
            ]
        )
    }

    @Test(arguments: [
        (#""env":[{"name":"P","value":"a"},{"name":"P","value":"$(P):b"}]"#, []),
        (
            #""ports":[{"containerPort":80,"hostPort":8080},{"containerPort":80}]"#,
            ["spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]"]
        ),
        (
            #""ports":[{"containerPort":80,"hostPort":81,"hostIP":"10.0.0.1"},{"containerPort":80,"hostPort":81}]"#,
            ["spec.containers[0].ports[1]: dangerously ambiguous port definition with spec.containers[0].ports[0]"]
        ),
        (#""ports":[{"containerPort":53},{"containerPort":53,"protocol":"UDP"}]"#, []),
        (
            #""ports":[{"containerPort":80,"hostIP":"10.0.0.1"}]"#,
            [
                "spec.containers[0].ports[0]: hostIP set without hostPort: {Name: HostPort:0 ContainerPort:80 "
                    + "Protocol:TCP HostIP:10.0.0.1}"
            ]
        ),
    ])
    func containers(members: String, expected: [String]) throws {
        let pod = #"{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i",\#(members)}]}}"#
        #expect(try self.warnings(CoreV1.Pod.self, pod) == expected)
    }

    @Test(arguments: [
        (#""configMap":{"name":"m","items":[{"key":"a","path":"x"},{"key":"b","path":"xy"}]}"#, []),
        (
            #""configMap":{"name":"m","items":[{"key":"a","path":"x/"},{"key":"b","path":"x/y"}]}"#,
            [#"volume "v" (ConfigMap "m"): overlapping paths: "x/y" with "x""#]
        ),
        (
            #""projected":{"sources":[{"secret":{"name":"s","items":[{"key":"a","path":"token"}]}},"#
                + #"{"serviceAccountToken":{"path":"token"}}]}"#,
            [
                #"volume "v" (Projected): overlapping paths: "token" (ServiceAccountToken) with "token" (Secret "s")"#
            ]
        ),
    ])
    func volumes(source: String, expected: [String]) throws {
        let spec = #"{"containers":[{"name":"c","image":"i"}],"volumes":[{"name":"v",\#(source)}]}"#
        #expect(try self.warnings(CoreV1.Pod.self, #"{"metadata":{"name":"p"},"spec":\#(spec)}"#) == expected)
    }

    @Test func templatesAreToldOfWhenTheyChange() throws {
        let json = """
            {"metadata":{"name":"web","generation":1},"spec":{"template":{"spec":{"volumes":[{"name":"v",
             "gitRepo":{"repository":"r"}}],"topologySpreadConstraints":[{"topologyKey":"z"}],
             "containers":[{"name":"c","image":"i"}]}}}}
            """
        let old = try object(AppsV1.Deployment.self, json)
        var new = old
        new.spec.replicas = 2
        let expected = [
            "spec.template.spec.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching "
                + "no pod",
            "spec.template.spec.volumes[0].gitRepo: deprecated in v1.11, and disabled by default in v1.33+",
        ]
        #expect(ObjectWarnings.texts(of: old.underlying) == expected)
        #expect(ObjectWarnings.texts(of: new.underlying, from: old.underlying) == [])
        new.metadata.generation = 2
        #expect(ObjectWarnings.texts(of: new.underlying, from: old.underlying) == expected)
    }

    @Test func otherKinds() throws {
        #expect(
            try self.warnings(
                CoreV1.Service.self,
                #"{"metadata":{"name":"s"},"spec":{"externalIPs":["2001:db8:0:0::1","2001:db8::1","192.0.2.1"]}}"#
            ) == [
                #"spec.externalIPs[0]: IPv6 address "2001:db8:0:0::1" should be in RFC 5952 canonical format "#
                    + #"("2001:db8::1")"#,
                "spec.externalIPs is deprecated and may no longer be implemented in some clusters",
            ]
        )
        #expect(
            try self.warnings(
                CoreV1.PersistentVolume.self,
                #"{"metadata":{"name":"v"},"spec":{"persistentVolumeReclaimPolicy":"Recycle","rbd":{"image":"i"}}}"#
            ) == [
                "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the "
                    + "recommended approach is to use dynamic provisioning.",
                "spec.rbd: deprecated in v1.28, non-functional in v1.31+",
            ]
        )
        #expect(
            try self.warnings(
                NetworkingV1.Ingress.self,
                #"{"metadata":{"name":"i","annotations":{"kubernetes.io/ingress.class":"nginx"}}}"#
            ) == [
                #"annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead"#
            ]
        )
        #expect(
            try self.warnings(
                StorageV1.StorageClass.self,
                """
                {"metadata":{"name":"c"},"allowedTopologies":[{"matchLabelExpressions":[
                 {"key":"failure-domain.beta.kubernetes.io/zone","values":["a"]}]}]}
                """
            ) == [
                "allowedTopologies[0].matchLabelExpressions[0].key: failure-domain.beta.kubernetes.io/zone is "
                    + #"deprecated since v1.17; use "topology.kubernetes.io/zone" instead"#
            ]
        )
    }
}
