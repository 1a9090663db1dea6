import KubernetesAPI
import Testing
import Wire

/// Fields of containers, each alone.
struct ContainerValidationTests {
    private func errors(_ container: String, _ rest: String = "") throws -> [String] {
        let errors = try creationErrors(
            CoreV1.Pod.self,
            """
            {"metadata":{"name":"p","namespace":"n"},"spec":{"volumes":[{"name":"v"},
            {"name":"i","image":{"reference":"r"}},
            {"name":"c","persistentVolumeClaim":{"claimName":"c"}}],
            "containers":[{"name":"c","image":"i",\(container)}]\(rest)}}
            """
        )
        return errors.map { $0.replacing("spec.containers[0].", with: "") }
    }

    @Test(arguments: [
        (#""resizePolicy":[{"resourceName":"cpu","restartPolicy":"NotRequired"}]"#, []),
        (
            #""resizePolicy":[{"resourceName":"x","restartPolicy":"NotRequired"},{"resourceName":"x"}]"#,
            [
                #"resizePolicy: Unsupported value: "x": supported values: "cpu", "memory""#,
                #"resizePolicy[1]: Duplicate value: "x""#, "resizePolicy: Required value",
            ]
        ),
        (#""volumeDevices":[{"name":"c","devicePath":"/dev/x"}]"#, []),
        (
            #""volumeDevices":[{"name":"v","devicePath":"/dev/x"}]"#,
            [
                #"volumeDevices[0].name: Invalid value: "v": can only use volume source type of PersistentVolumeClaim "#
                    + "or Ephemeral for block mode"
            ]
        ),
        (
            #""volumeMounts":[{"name":"i","mountPath":"/i","subPath":"a"}]"#,
            []
        ),
        (
            #""volumeMounts":[{"name":"v","mountPath":"/i","subPath":"../a","mountPropagation":"Bidirectional"}]"#,
            [
                #"volumeMounts.subPath: Invalid value: "../a": must not contain '..'"#,
                "volumeMounts.mountPropagation: Forbidden: Bidirectional mount propagation is available only to "
                    + "privileged containers",
            ]
        ),
        (
            #""volumeMounts":[{"name":"v","mountPath":"/i","recursiveReadOnly":"Enabled"}]"#,
            ["volumeMounts.recursiveReadOnly: Forbidden: may only be specified when readOnly is true"]
        ),
        (
            #""lifecycle":{"preStop":{"sleep":{"seconds":31}}}"#,
            [
                "lifecycle.preStop.sleep: Invalid value: 31: must be non-negative and less than "
                    + "terminationGracePeriodSeconds (30)"
            ]
        ),
        (
            #""readinessProbe":{"tcpSocket":{"port":1},"terminationGracePeriodSeconds":1}"#,
            [
                "readinessProbe.terminationGracePeriodSeconds: Invalid value: 1: must not be set for readinessProbes"
            ]
        ),
        (
            #""envFrom":[{"prefix":"a"}]"#,
            [#"envFrom: Invalid value: "": must specify one of: `configMapRef` or `secretRef`"#]
        ),
        (
            #""resources":{"limits":{"hugepages-2Mi":"2Mi"}}"#,
            ["resources: Forbidden: HugePages require cpu or memory"]
        ),
        (
            #""securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"add":["CAP_SYS_ADMIN"]}}"#,
            [
                #"securityContext: Invalid value: {"Capabilities":{"Add":["CAP_SYS_ADMIN"],"Drop":null},"#
                    + #""Privileged":null,"SELinuxOptions":null,"#
                    + #""WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"#
                    + #""ReadOnlyRootFilesystem":null,"AllowPrivilegeEscalation":false,"ProcMount":null,"#
                    + #""SeccompProfile":null,"AppArmorProfile":null}: "#
                    + "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN"
            ]
        ),
    ])
    func fields(container: String, expected: [String]) throws {
        #expect(try self.errors(container) == expected)
    }

    @Test func portsOfTheNode() throws {
        let port = #""ports":[{"containerPort":80,"hostPort":81}]"#
        #expect(
            try self.errors(port, #","hostNetwork":true"#) == [
                "ports[0].hostPort: Invalid value: 81: must match `containerPort` when `hostNetwork` is true"
            ]
        )
        // Init containers run one after the other.
        let inits = ["a", "b"].map { #"{"name":"\#($0)","image":"i",\#(port)}"# }.joined(separator: ",")
        #expect(try self.errors(port, #","initContainers":[\#(inits)]"#) == [])
    }

    /// A volume that is refused is not there for the containers.
    @Test func mountsOfBadVolumes() throws {
        let pod = """
            {"metadata":{"name":"p","namespace":"n"},"spec":{"volumes":[{"name":"V","emptyDir":{}}],
            "containers":[{"name":"c","image":"i","volumeMounts":[{"name":"V","mountPath":"/v"}]}]}}
            """
        let errors = try creationErrors(CoreV1.Pod.self, pod)
        #expect(errors.count == 2 && errors[1] == #"spec.containers[0].volumeMounts[0].name: Not found: "V""#)
    }

    /// What is asked of pods alone.
    @Test func templatesMaySayLess() throws {
        let pod = #""containers":[{"name":"c","image":" ","ports":[{"containerPort":1}]}],"hostNetwork":true"#
        let template = #"{"metadata":{"name":"t","namespace":"n"},"template":{"spec":{\#(pod)}}}"#
        #expect(try creationErrors(CoreV1.PodTemplate.self, template) == [])
        #expect(
            try creationErrors(CoreV1.Pod.self, #"{"metadata":{"name":"t","namespace":"n"},"spec":{\#(pod)}}"#)
                == [#"spec.containers[0].image: Invalid value: " ": must not have leading or trailing whitespace"#]
        )
    }
}
