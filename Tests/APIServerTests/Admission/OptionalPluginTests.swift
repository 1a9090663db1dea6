import APIServer
import Core
import Documents
import KubernetesAPI
import Testing
import Transport

/// Admission plugins that a flag switches on, and what service accounts hold their pods to.
struct OptionalPluginTests {
    /// However long the test takes, no bucket fills meanwhile.
    private struct StoppedClock: WallClock {
        let moment = SystemWallClock().now()
        func now() -> Instant { self.moment }
        func steady() -> Instant { SystemWallClock().steady() }
    }

    private static let core = "/api/v1/namespaces/default"

    private static func pod(_ name: String, _ spec: String, annotations: String = "{}") -> String {
        #"{"metadata":{"name":"\#(name)","annotations":\#(annotations)},"spec":{\#(spec)}}"#
    }

    @Test func externalIPsAreDeniedButForThoseThatAreThere() async throws {
        func service(_ name: String, _ addresses: String) -> String {
            #"{"metadata":{"name":"\#(name)"},"spec":{"ports":[{"port":80}],"externalIPs":\#(addresses)}}"#
        }
        let store = MemoryStore()
        try await TestServer.run(store: store) { server in
            try await server.make(Self.core + "/services", service("old", #"["192.0.2.1","192.0.2.2"]"#))
        }
        try await TestServer.run(store: store) {
            $0.enabledAdmissionPlugins = ["DenyServiceExternalIPs"]
        } _: { server in
            let new = try await server.send("POST", Self.core + "/services", service("new", #"["192.0.2.3"]"#))
            #expect(new.status == 403)
            #expect(
                new["message"] == #"services "new" is forbidden: Use of external IPs is denied by admission control"#
            )
            let old = Self.core + "/services/old"
            for (addresses, status) in [(#"["192.0.2.2","192.0.2.3"]"#, 403), (#"["192.0.2.2"]"#, 200), ("[]", 200)] {
                let change = #"{"spec":{"externalIPs":\#(addresses)}}"#
                #expect(try await server.mergePatch(old, change).status == status, "\(addresses)")
            }
        }
    }

    @Test func imagesArePulledAlways() async throws {
        let store = MemoryStore()
        let path = Self.core + "/pods/old/ephemeralcontainers"
        func patch(_ names: String...) -> String {
            let containers = names.map { #"{"name":"\#($0)","image":"i:1","imagePullPolicy":"IfNotPresent"}"# }
            return #"{"spec":{"ephemeralContainers":[\#(containers.joined(separator: ","))]}}"#
        }
        try await TestServer.run(store: store) { server in
            try await server.make(Self.core + "/serviceaccounts", #"{"metadata":{"name":"default"}}"#)
            try await server.make(Self.core + "/pods", Self.pod("old", #""containers":[{"name":"a","image":"i:1"}]"#))
            #expect(try await server.mergePatch(path, patch("before")).status == 200)
        }
        try await TestServer.run(store: store) {
            $0.enabledAdmissionPlugins = ["AlwaysPullImages"]
        } _: { server in
            let containers = #"[{"name":"a","image":"i:1","imagePullPolicy":"Never"},{"name":"b","image":"j"}]"#
            let initial = #"[{"name":"c","image":"k","imagePullPolicy":"IfNotPresent"}]"#
            let spec = #""containers":\#(containers),"initContainers":\#(initial)"#
            let made = try await server.send("POST", Self.core + "/pods", Self.pod("p", spec))
            #expect(made.status == 201, "\(made.text)")
            for place in ["containers.0", "containers.1", "initContainers.0"] {
                #expect(made["spec.\(place).imagePullPolicy"] == "Always")
            }
            // Of a pod from before, new containers only, also with an image that it has already.
            let debugged = try await server.mergePatch(path, patch("before", "after"))
            #expect(debugged["spec.ephemeralContainers.0.imagePullPolicy"] == "IfNotPresent", "\(debugged.text)")
            #expect(debugged["spec.ephemeralContainers.1.imagePullPolicy"] == "Always")
        }
    }

    @Test func podsUseTheSecretsOfTheirAccountOnly() async throws {
        try await TestServer.run { server in
            let annotation = #"{"kubernetes.io/enforce-mountable-secrets":"true"}"#
            let account = try await server.send(
                "POST",
                Self.core + "/serviceaccounts",
                #"{"metadata":{"name":"a","annotations":\#(annotation)},"secrets":[{"name":"own"}],"#
                    + #""imagePullSecrets":[{"name":"pull"}]}"#
            )
            #expect(
                account.headers.first("warning")
                    == "299 - \"metadata.annotations[kubernetes.io/enforce-mountable-secrets]: "
                    + "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets\""
            )
            func pod(_ secret: String, _ use: String) -> String {
                let spec = use.replacing("$", with: secret)
                return Self.pod("p", #""serviceAccountName":"a",\#(spec)"#)
            }
            let key = #""env":[{"name":"E","valueFrom":{"secretKeyRef":{"name":"$","key":"k"}}}]"#
            let all = #""envFrom":[{"secretRef":{"name":"$"}}]"#
            let plain = #""containers":[{"name":"c","image":"i"}]"#
            let uses = [
                (#""volumes":[{"name":"v","secret":{"secretName":"$"}}],\#(plain)"#, "volume with"),
                (
                    #""volumes":[{"name":"v","projected":{"sources":[{"secret":{"name":"$"}}]}}],\#(plain)"#,
                    "volume with"
                ),
                (#""containers":[{"name":"c","image":"i",\#(key)}]"#, "container c with envVar E referencing"),
                (#""containers":[{"name":"c","image":"i",\#(all)}]"#, "container c with envFrom referencing"),
                (
                    #""initContainers":[{"name":"d","image":"i",\#(all)}],\#(plain)"#,
                    "init container d with envFrom referencing"
                ),
            ]
            for (use, text) in uses {
                let refused = try await server.send("POST", Self.core + "/pods", pod("other", use))
                #expect(refused.status == 403)
                let cause =
                    #"\#(text) secret.secretName="other" is not allowed because service account a does not "#
                    + "reference that secret"
                #expect(refused["message"] == .string(#"pods "p" is forbidden: "# + cause))
                let allowed = try await server.send("POST", Self.core + "/pods?dryRun=All", pod("own", use))
                #expect(allowed.status == 201, "\(allowed.text)")
            }
            let pull = #""imagePullSecrets":[{"name":"$"}],\#(plain)"#
            let refused = try await server.send("POST", Self.core + "/pods", pod("own", pull))
            let cause = #"imagePullSecrets[0].name="own" is not allowed because service account a does not reference "#
            #expect(refused["message"] == .string(#"pods "p" is forbidden: "# + cause + "that imagePullSecret"))
            #expect(try await server.send("POST", Self.core + "/pods", pod("pull", pull)).status == 201)
            let more = #"[{"name":"e","image":"i",\#(all.replacing("$", with: "other"))}]"#
            let debugged = try await server.mergePatch(
                Self.core + "/pods/p/ephemeralcontainers",
                #"{"spec":{"ephemeralContainers":\#(more)}}"#
            )
            #expect(
                debugged["message"]?.string?.hasPrefix(
                    #"pods "p" is forbidden: ephemeral container e with envFrom referencing secret.secretName="other""#
                ) == true,
                "\(debugged.text)"
            )
        }
    }

    @Test func mirrorPodsReferenceNoSecrets() async throws {
        try await TestServer.run { server in
            let mirror = #"{"kubernetes.io/config.mirror":"x"}"#
            let containers = #""nodeName":"n","containers":[{"name":"c","image":"i"}]"#
            let token = #"{"serviceAccountToken":{"path":"t"}}"#
            for (spec, use) in [
                (#""serviceAccountName":"a""#, "reference service accounts"),
                (#""volumes":[{"name":"v","secret":{"secretName":"s"}}]"#, "reference secrets"),
                (
                    #""volumes":[{"name":"v","projected":{"sources":[\#(token)]}}]"#,
                    "use ServiceAccountToken volume projections"
                ),
            ] {
                let body = Self.pod("p", "\(spec),\(containers)", annotations: mirror)
                let refused = try await server.send("POST", Self.core + "/pods", body)
                #expect(refused["message"] == .string(#"pods "p" is forbidden: a mirror pod may not \#(use)"#))
            }
        }
    }

    /// The node could otherwise read the claim, and use its devices.
    @Test func aNodesMirrorPodReferencesNoClaim() async throws {
        try await TestServer.run {
            $0.enabledAdmissionPlugins = ["NodeRestriction"]
        } _: { server in
            let made = try await server.send("POST", "/api/v1/nodes", #"{"metadata":{"name":"n"}}"#)
            let uid = try #require(made["metadata.uid"]?.string)
            let pod = """
                {"metadata":{"name":"p","annotations":{"kubernetes.io/config.mirror":"x"},"ownerReferences":[
                {"apiVersion":"v1","kind":"Node","name":"n","uid":"\(uid)","controller":true}]},
                "spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}],
                "resourceClaims":[{"name":"a","resourceClaimName":"b"}]}}
                """
            let node = try server.client(ofNode: "n")
            let refused = try await TestServer.send(node, "POST", Self.core + "/pods", Array(pod.utf8))
            #expect(refused.status == 403 && refused.text.contains("reference resourceclaims"), "\(refused.text)")
            await node.shutdown()
        }
    }

    @Test func eventsBeyondTheLimitAreRefused() async throws {
        let configuration = try AdmissionConfiguration(
            yaml: """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AdmissionConfiguration
                plugins:
                - name: EventRateLimit
                  configuration:
                    apiVersion: eventratelimit.admission.k8s.io/v1alpha1
                    kind: Configuration
                    limits:
                    - {type: Namespace, qps: 1, burst: 2}
                    - {type: Server, qps: 1, burst: 3}
                """
        ) { _ in "" }
        try await TestServer.run {
            $0.enabledAdmissionPlugins = ["EventRateLimit"]
            $0.admission = configuration
            $0.clock = StoppedClock()
        } _: { server in
            func event(_ name: String, in namespace: String) async throws -> TestResponse {
                let body = #"{"metadata":{"name":"\#(name)"},"involvedObject":{"namespace":"\#(namespace)"}}"#
                return try await server.send("POST", "/api/v1/namespaces/\(namespace)/events", body)
            }
            #expect(try await event("a", in: "default").status == 201)
            #expect(try await event("b", in: "default").status == 201)
            let third = try await event("c", in: "default")
            #expect(third.status == 429)
            #expect(third["reason"] == "TooManyRequests")
            #expect(
                third["message"]
                    == "Too many requests: Too many requests: limit reached on type Namespace for key default"
            )
            // The server's own limit has counted the one that was refused; the newer API leads to the same events.
            let newer = """
                {"metadata":{"name":"d"},"regarding":{"namespace":"kube-system"},"type":"Normal","action":"a",\
                "eventTime":"2020-01-01T00:00:00.000000Z","reason":"r","reportingController":"c",\
                "reportingInstance":"i"}
                """
            let other = try await server.send(
                "POST",
                "/apis/events.k8s.io/v1/namespaces/kube-system/events",
                newer
            )
            #expect(
                other["message"] == "Too many requests: Too many requests: limit reached on type Server for key ",
                "\(other.text)"
            )
        }
    }
}
