internal import ControllerRuntime
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient

/// The objects that run Helm once for a chart.
struct HelmJob {
    static let digestAnnotation = "helmcharts.helm.cattle.io/configHash"
    private static let authorities = "/authorities"
    /// A run that was cut off leaves its release pending, and Helm would refuse all further ones. Rolling "back" to
    /// that same revision completes it. An optional Secret that is missing leaves no file of values.
    private static let script = """
        pending=$(helm history --max 1 -- "$RELEASE" 2> /dev/null | awk '/pending-/ { print $1 }')
        [ -z "$pending" ] || helm rollback -- "$RELEASE" "$pending"
        for word; do
            shift
            case $word in --values=*) [ -e "${word#*=}" ] || continue ;; esac
            [ "$word" != -- ] || [ -z "$PASSWORD" ] || set -- "$@" "--username=$USERNAME" "--password=$PASSWORD"
            set -- "$@" "$word"
        done
        exec helm "$@"
        """

    let chart: HelmChart
    let config: HelmChart.Spec?
    let settings: HelmChartController.Settings

    private var spec: HelmChart.Spec { self.chart.spec ?? HelmChart.Spec() }
    private var namespace: String { self.chart.metadata.namespace }
    private var isInstalling: Bool { !self.chart.metadata.isDeleting }

    var names: HelmJobNames { HelmJobNames(chart: ObjectKey(self.chart.metadata)) }

    private func owned(_ key: ObjectKey) -> MetaV1.ObjectMeta {
        var metadata = self.names.metadata(key)
        metadata.ownerReferences = MetaV1.ObjectMeta(name: key.name, ownedBy: self.chart).ownerReferences
        return metadata
    }

    /// Returns the Secret with the command's own files.
    func files(of command: HelmCommand) -> CoreV1.Secret {
        CoreV1.Secret {
            $0.metadata = self.owned(self.names.files)
            $0.data = command.files
        }
    }

    /// Returns the Job.
    /// - Parameter secretContents: the contents of the Secrets whose changes are to run it again.
    func job(for command: HelmCommand, secretContents: [String] = []) -> BatchV1.Job {
        let abortsAtOnce = (self.config?.failurePolicy ?? self.spec.failurePolicy) == "abort" && self.isInstalling
        var job = BatchV1.Job()
        job.metadata = self.isInstalling ? self.owned(self.names.install) : self.names.metadata(self.names.delete)
        job.spec.backoffLimit = self.spec.backOffLimit ?? (abortsAtOnce ? 0 : 1000)
        job.spec.podReplacementPolicy = .failed
        job.spec.template.metadata.labels = job.metadata.labels
        job.spec.template.spec = self.pod(for: command)
        job.spec.template.spec.restartPolicy = abortsAtOnce ? .never : .onFailure
        // Martlet's own choices are left out, so that upgrading it does not upgrade every chart.
        let own = [self.spec.jobImage, "\(abortsAtOnce)", self.spec.targetNamespace, command.login]
        let files = command.files.sorted { $0.key < $1.key }.map { Base64.encode($0.value) }
        var inputs = ["\(self.chart.metadata.generation)"] + own.map { $0 ?? "" }
        inputs += command.arguments + files + secretContents
        job.metadata.annotations[Self.digestAnnotation] = "SHA256=" + HashName.sha256(inputs.joined(separator: "\n"))
        return job
    }

    private func pod(for command: HelmCommand) -> CoreV1.PodSpec {
        var pod = CoreV1.PodSpec()
        var container = CoreV1.Container(name: "helm", image: self.spec.jobImage?.nonEmpty ?? self.settings.image)
        // Kubernetes expands $(NAME) in commands.
        container.command = (["sh", "-c", Self.script, "helm"] + command.arguments).map {
            $0.replacing("$", with: "$$")
        }
        container.env = self.environment(for: command)
        container.terminationMessagePolicy = .fallbackToLogsOnError
        container.securityContext = self.spec.securityContext ?? Self.confinement
        for (path, volume) in self.volumes(for: command) {
            pod.volumes.append(volume)
            container.volumeMounts.append(
                CoreV1.VolumeMount {
                    $0.name = volume.name
                    $0.mountPath = path
                }
            )
        }
        pod.containers = [container]
        pod.securityContext = self.spec.podSecurityContext
        pod.serviceAccountName = self.names.account.metadata.name
        pod.affinity = Self.trustedNodes
        pod.hostNetwork = self.spec.bootstrap == true
        pod.tolerations = [
            CoreV1.Toleration {
                $0.key = pod.hostNetwork ? "" : NodeTrust.controlPlaneLabel
                $0.operator = .exists
            }
        ]
        return pod
    }

    private func environment(for command: HelmCommand) -> [CoreV1.EnvVar] {
        var values = [
            "RELEASE": self.chart.metadata.name, "HOME": "/tmp", "HELM_DRIVER": self.spec.driver ?? "secret",
            "HELM_NAMESPACE": self.spec.targetNamespace?.nonEmpty ?? self.namespace,
            "SSL_CERT_DIR": "\(HelmCommand.directory):\(Self.authorities):/etc/ssl/certs",
        ]
        if self.spec.bootstrap == true {
            // Every node has the API there, also before it has a pod network.
            values["KUBERNETES_SERVICE_HOST"] = "127.0.0.1"
            values["KUBERNETES_SERVICE_PORT"] = "\(self.settings.apiPort)"
        }
        let plain = values.sorted { $0.key < $1.key }.map { name, value in
            CoreV1.EnvVar {
                $0.name = name
                $0.value = value
            }
        }
        guard let secret = command.login else { return plain }
        let login = ["username", "password"].map { key in
            let selector = CoreV1.SecretKeySelector {
                $0.localObjectReference.name = secret
                $0.key = key
            }
            return CoreV1.EnvVar {
                $0.name = key.uppercased()
                $0.valueFrom = CoreV1.EnvVarSource { $0.secretKeyRef = selector }
            }
        }
        return plain + login
    }

    private func volumes(for command: HelmCommand) -> [(path: String, volume: CoreV1.Volume)] {
        func volume(_ name: String, _ fill: (inout CoreV1.VolumeSource) -> Void) -> CoreV1.Volume {
            var volume = CoreV1.Volume { $0.name = name }
            fill(&volume.volumeSource)
            return volume
        }
        var volumes = [(path: "/tmp", volume: volume("home") { $0.emptyDir = CoreV1.EmptyDirVolumeSource() })]
        guard self.isInstalling else { return volumes }
        let own = CoreV1.SecretProjection { $0.localObjectReference.name = self.files(of: command).metadata.name }
        let sources = ([own] + command.secrets).map { secret in CoreV1.VolumeProjection { $0.secret = secret } }
        let files = volume("files") { $0.projected = CoreV1.ProjectedVolumeSource { $0.sources = sources } }
        volumes.append((HelmCommand.directory, files))
        if let name = self.spec.repoCAConfigMap?.name {
            let source = CoreV1.ConfigMapVolumeSource { $0.localObjectReference.name = name }
            volumes.append((Self.authorities, volume("authorities") { $0.configMap = source }))
        }
        return volumes
    }

    /// The user and group of the Jobs. An account of the machine with the same ID could read their token through
    /// `/proc`, so it is from a range that distributions reserve (Debian Policy 9.2.2).
    private static let userID: Int64 = 65_521

    /// Enough for the Pod Security level `restricted`.
    private static var confinement: CoreV1.SecurityContext {
        CoreV1.SecurityContext {
            $0.runAsUser = Self.userID
            $0.runAsGroup = Self.userID
            $0.runAsNonRoot = true
            $0.allowPrivilegeEscalation = false
            $0.readOnlyRootFilesystem = true
            $0.capabilities = CoreV1.Capabilities { $0.drop = ["ALL"] }
            $0.seccompProfile = CoreV1.SeccompProfile { $0.type = .runtimeDefault }
        }
    }

    /// The Job has an administrator's token, which any other worker could take.
    private static var trustedNodes: CoreV1.Affinity {
        let trusted = NodeTrust.values.filter { $0.value == .full }.keys.sorted()
        let terms = [(NodeTrust.controlPlaneLabel, []), (NodeTrust.label, trusted)].map { key, values in
            let requirement = CoreV1.NodeSelectorRequirement {
                $0.key = key
                $0.operator = values.isEmpty ? .exists : .in
                $0.values = values
            }
            return CoreV1.NodeSelectorTerm { $0.matchExpressions = [requirement] }
        }
        let selector = CoreV1.NodeSelector { $0.nodeSelectorTerms = terms }
        let affinity = CoreV1.NodeAffinity { $0.requiredDuringSchedulingIgnoredDuringExecution = selector }
        return CoreV1.Affinity { $0.nodeAffinity = affinity }
    }
}
