import APIServer
import KubernetesAPI
import Testing

/// What a file tells the admission plugins.
struct AdmissionConfigurationTests {
    private static let podSecurity = """
        apiVersion: pod-security.admission.config.k8s.io/v1
        kind: PodSecurityConfiguration
        defaults: {enforce: baseline, enforce-version: latest, audit-version: v1.20}
        exemptions: {usernames: [], runtimeClasses: [], namespaces: [free]}
        """

    private static func file(_ plugin: String) -> String {
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: AdmissionConfiguration
        plugins:
        - \(plugin)
        """
    }

    @Test func podsAreHeldToTheDefaultsOfTheFile() async throws {
        let file = Self.file("{name: PodSecurity, path: pods.yaml}")
        let configuration = try AdmissionConfiguration(yaml: file) { path in
            #expect(path == "pods.yaml")
            return Self.podSecurity
        }
        try await TestServer.run {
            $0.admission = configuration
        } _: { server in
            let host = #"{"metadata":{"name":"p"},"spec":{"hostNetwork":true,"containers":[{"name":"c","image":"i"}]}}"#
            let label = #"{"pod-security.kubernetes.io/enforce":"privileged"}"#
            for (namespace, labels, expected) in [("held", "{}", 403), ("free", "{}", 201), ("own", label, 201)] {
                let body = #"{"metadata":{"name":"\#(namespace)","labels":\#(labels)}}"#
                #expect(try await server.send("POST", "/api/v1/namespaces", body).status == 201)
                let path = "/api/v1/namespaces/\(namespace)"
                _ = try await server.send("POST", path + "/serviceaccounts", #"{"metadata":{"name":"default"}}"#)
                let answer = try await server.send("POST", path + "/pods", host)
                #expect(answer.status == expected, "\(answer.text)")
            }
        }
    }

    @Test func whatIsWrongIsNamed() throws {
        let embedded = "{name: PodSecurity, configuration: {apiVersion: pod-security.admission.config.k8s.io/v1, "
        let limits =
            "{name: EventRateLimit, configuration: {apiVersion: eventratelimit.admission.k8s.io/v1alpha1, "
            + "kind: Configuration, limits: ["
        let hooks =
            "{name: MutatingAdmissionWebhook, configuration: {apiVersion: apiserver.config.k8s.io/v1, "
            + "kind: WebhookAdmissionConfiguration, "
        for (plugin, expected) in [
            (
                embedded + "kind: PodSecurityConfiguration, defaults: {warn: strict}}}",
                #"defaults.warn: Invalid value: "strict": must be one of privileged, baseline, restricted"#
            ),
            (
                embedded + "kind: PodSecurityConfiguration, defaults: {audit-version: v2}}}",
                #"defaults.audit-version: Invalid value: "v2": must be "latest" or "v1.x""#
            ),
            (embedded + "kind: Pod}}", "the file is not of kind PodSecurityConfiguration in "),
            (
                "{name: AlwaysPullImages}",
                #"plugins[0].name: admission plugin "AlwaysPullImages" takes no configuration"#
            ),
            (
                "{name: ValidatingAdmissionPolicies}",
                #"plugins[0].name: admission plugin "ValidatingAdmissionPolicies" is unknown; "#
                    + "did you mean ValidatingAdmissionPolicy?"
            ),
            (
                limits + "{type: Pod, qps: 1, burst: 1}]}}",
                #"limits[0].type: Unsupported value: "Pod": supported values: "Namespace", "Server", "#
            ),
            (limits + "{type: User, qps: 0, burst: 1}]}}", "limits[0].qps: Invalid value: 0: must be positive"),
            (hooks + "staticManifestsDir: a}}", #"staticManifestsDir: Invalid value: "a": must be an absolute"#),
            (hooks + "kubeConfigFile: /a}}", #"kubeConfigFile: Invalid value: "/a": this server shows no"#),
            (limits + "{type: User, qps: 1}]}}", "limits[0].burst: Invalid value: 0: must be positive"),
        ] {
            let error = #expect(throws: ConfigurationError.self) {
                try AdmissionConfiguration(yaml: Self.file(plugin)) { _ in "" }
            }
            #expect(error?.description.hasPrefix(expected) == true, "\(error?.description ?? "")")
        }
    }
}
