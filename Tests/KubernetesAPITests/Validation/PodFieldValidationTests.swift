import KubernetesAPI
import Testing
import Wire

/// Fields of pods beside their containers, each alone.
struct PodFieldValidationTests {
    private func errors(_ fields: String) throws -> [String] {
        try creationErrors(
            CoreV1.Pod.self,
            """
            {"metadata":{"name":"p","namespace":"n"},"spec":{"containers":[{"name":"c","image":"i"}],\(fields)}}
            """
        )
    }

    @Test(arguments: [
        (
            #""dnsPolicy":"None","dnsConfig":{"nameservers":["1.1.1.1"],"searches":["a.b."],"options":[{"name":"x"}]}"#,
            []
        ),
        (#""dnsPolicy":"None""#, ["spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None"]),
        (
            #""dnsPolicy":"None","dnsConfig":{}"#,
            [
                "spec.dnsConfig.nameservers: Required value: must provide at least one DNS nameserver when `dnsPolicy` "
                    + "is None"
            ]
        ),
        (
            #""dnsConfig":{"nameservers":["1.1.1.1","1.1.1.2","1.1.1.3","x"],"options":[{"value":"1"}]}"#,
            [
                #"spec.dnsConfig.nameservers: Invalid value: ["1.1.1.1","1.1.1.2","1.1.1.3","x"]: must not "#
                    + "have more than 3 nameservers",
                #"spec.dnsConfig.nameservers[3]: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or "#
                    + "2001:db8::ffff)",
                "spec.dnsConfig.options[0]: Required value: must not be empty",
            ]
        ),
        (
            #""hostPID":true,"shareProcessNamespace":true"#,
            [
                "spec.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID "
                    + "cannot both be enabled"
            ]
        ),
        (#""imagePullSecrets":[{}]"#, []),
        (
            #""preemptionPolicy":"x""#,
            [#"spec.preemptionPolicy: Unsupported value: "x": supported values: "PreemptLowerPriority", "Never""#]
        ),
        (
            #""volumes":[{"name":"v","image":{}}]"#, ["spec.volumes[0].image.reference: Required value"]
        ),
        (
            #""volumes":[{"name":"v","image":{"reference":"i","pullPolicy":"x"}}]"#,
            [
                #"spec.volumes[0].image.pullPolicy: Unsupported value: "x": supported values: "Always", "#
                    + #""IfNotPresent", "Never""#
            ]
        ),
    ])
    func fields(fields: String, expected: [String]) throws {
        #expect(try self.errors(fields) == expected)
    }

    @Test(arguments: [
        (#"{"sysctls":[{"name":"kernel.shm_rmid_forced","value":"1"},{"name":"net/ipv4/x","value":""}]}"#, "", []),
        (
            #"{"sysctls":[{"name":"a.b","value":"1"},{"name":"a.b","value":"1"},{"value":"1"}]}"#, "",
            [
                #"sysctls[1].name: Duplicate value: "a.b""#, "sysctls[2].name: Required value",
            ]
        ),
        (
            #"{"sysctls":[{"name":"A","value":"1"}]}"#, "",
            [
                #"sysctls[0].name: Invalid value: "A": must have at most 253 characters and match regex "#
                    + #"^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$"#
            ]
        ),
        (
            #"{"sysctls":[{"name":"net/core/x","value":"1"},{"name":"fs.mqueue.x","value":"1"}]}"#,
            #","hostNetwork":true,"hostIPC":true"#,
            [
                #"sysctls[0].name: Invalid value: "net/core/x": may not be specified when 'hostNetwork' is true"#,
                #"sysctls[1].name: Invalid value: "fs.mqueue.x": may not be specified when 'hostIPC' is true"#,
            ]
        ),
        (#"{"seccompProfile":{"type":"Localhost","localhostProfile":"a/b.json"}}"#, "", []),
        (
            #"{"seccompProfile":{"type":"Localhost"}}"#, "",
            ["seccompProfile.localhostProfile: Required value: must be set when seccomp type is Localhost"]
        ),
        (
            #"{"seccompProfile":{"type":"Localhost","localhostProfile":"../x"}}"#, "",
            [#"seccompProfile.localhostProfile: Invalid value: "../x": must not contain '..'"#]
        ),
        (
            #"{"seccompProfile":{},"appArmorProfile":{"type":"x"}}"#, "",
            [
                "seccompProfile.type: Required value: type is required when seccompProfile is set",
                #"appArmorProfile.type: Unsupported value: "x": supported values: "Localhost", "RuntimeDefault", "#
                    + #""Unconfined""#,
            ]
        ),
    ])
    func securityContexts(context: String, rest: String, expected: [String]) throws {
        let errors = try self.errors(#""securityContext":\#(context)\#(rest)"#)
        #expect(errors == expected.map { "spec.securityContext.\($0)" })
    }

    @Test(arguments: [
        (#""os":{"name":"linux"},"hostPID":true"#, []),
        (#""os":{"name":"windows"},"hostPID":false"#, []),
        (#""os":{}"#, ["spec.os.name: Required value"]),
        (#""os":{"name":"x"}"#, [#"spec.os: Unsupported value: "x": supported values: "linux", "windows""#]),
        (
            #""os":{"name":"linux"},"securityContext":{"windowsOptions":{}}"#,
            ["spec.securityContext.windowsOptions: Forbidden: windows options cannot be set for a linux pod"]
        ),
        (
            #""os":{"name":"windows"},"hostIPC":true,"securityContext":{"runAsUser":1},"initContainers":"#
                + #"[{"name":"i","image":"i","securityContext":{"privileged":false}}]"#,
            [
                "spec.securityContext.runAsUser: Forbidden: cannot be set for a windows pod",
                "spec.hostIPC: Forbidden: cannot be set for a windows pod",
                "spec.initContainers[0].securityContext.privileged: Forbidden: cannot be set for a windows pod",
            ]
        ),
    ])
    func operatingSystems(fields: String, expected: [String]) throws {
        #expect(try self.errors(fields) == expected)
    }

    @Test(arguments: [
        (#"{"maxSkew":1,"topologyKey":"z","whenUnsatisfiable":"DoNotSchedule","minDomains":2}"#, []),
        (
            #"{"whenUnsatisfiable":"ScheduleAnyway","minDomains":0,"nodeTaintsPolicy":"x"}"#,
            [
                "maxSkew: Invalid value: 0: must be greater than zero", "topologyKey: Required value: can not be empty",
                "minDomains: Invalid value: 0: must be greater than zero",
                "minDomains: Invalid value: 0: can only use minDomains if whenUnsatisfiable=DoNotSchedule, not "
                    + "ScheduleAnyway",
                #"nodeTaintsPolicy: Unsupported value: "x": supported values: "Honor", "Ignore""#,
            ]
        ),
        (
            #"{"maxSkew":1,"topologyKey":"z","whenUnsatisfiable":"DoNotSchedule","matchLabelKeys":["a"],"#
                + #""labelSelector":{"matchLabels":{"a":"b"}}}"#,
            []
        ),
    ])
    func spreading(constraint: String, expected: [String]) throws {
        let errors = try self.errors(#""topologySpreadConstraints":[\#(constraint)]"#)
        #expect(errors == expected.map { "spec.topologySpreadConstraints[0].\($0)" })
    }

    @Test func constraintsAreOfDifferentSorts() throws {
        let constraint = #"{"maxSkew":1,"topologyKey":"z","whenUnsatisfiable":"DoNotSchedule"}"#
        #expect(
            try self.errors(#""topologySpreadConstraints":[\#(constraint),\#(constraint)]"#) == [
                "spec.topologySpreadConstraints[0].{topologyKey, whenUnsatisfiable}: Duplicate value: "
                    + #""{z, DoNotSchedule}""#
            ]
        )
    }

    @Test func appArmorAnnotations() throws {
        let prefix = "container.apparmor.security.beta.kubernetes.io/"
        let pod = """
            {"metadata":{"name":"p","namespace":"n","annotations":{"\(prefix)c":"unconfined","\(prefix)x":"y"}},
             "spec":{"containers":[{"name":"c","image":"i","securityContext":{"appArmorProfile":
             {"type":"RuntimeDefault"}}}]}}
            """
        #expect(
            try creationErrors(CoreV1.Pod.self, pod) == [
                #"metadata.annotations[\#(prefix)x]: Invalid value: "x": container not found"#,
                #"metadata.annotations[\#(prefix)x]: Invalid value: "y": invalid AppArmor profile name: "y""#,
                "spec.containers[0].securityContext.appArmorProfile.type: Forbidden: apparmor type in annotation and "
                    + "field must match",
            ]
        )
    }
}
