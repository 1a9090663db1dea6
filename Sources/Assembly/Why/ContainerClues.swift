internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Looks around a container that fails for facts that fit its words. Each clue is true, but need not be the cause.
struct ContainerClues {
    let investigation: Investigation
    let pod: CoreV1.Pod
    let spec: CoreV1.Container
    /// Its last lines and the kubelet's messages about it.
    let words: [String]

    var evidence: Evidence { self.investigation.evidence }
    /// The words of its command line.
    var command: [String] { (self.spec.command + self.spec.args).flatMap(\.shellWords) }

    func all() async -> [String] {
        var clues = await self.variables()
        clues += await self.staleVariables()
        clues += await self.files()
        clues += await self.access()
        clues += await self.network()
        clues += await self.rights()
        return Array(clues.distinct.prefix(3))
    }

    /// True if its words contain one of some texts in lower case.
    func says(_ texts: String...) -> Bool { self.words.contains { texts.contains(where: $0.lowercased().contains) } }

    private func variables() async -> [String] {
        var clues: [String] = []
        for (place, variable) in self.spec.env.enumerated() {
            for later in self.spec.env[place...].dropFirst() where variable.value.contains("$(\(later.name))") {
                clues.append(
                    "$(\(later.name)) in the variable \(variable.name) is not expanded, since that is defined later"
                )
            }
        }
        guard self.pod.spec.enableServiceLinks != false, self.says("tcp://") else { return clues }
        for service in await self.evidence.list(CoreV1.Service.self, in: self.pod.namespace) ?? []
        where self.says("tcp://\(service.spec.clusterIP):") {
            let name = service.name.uppercased().replacing("-", with: "_") + "_PORT"
            clues.append(
                "the variable \(name) is injected for the Service \(service.name); set enableServiceLinks: false"
            )
        }
        return clues
    }

    /// A container reads its variables only when it starts.
    private func staleVariables() async -> [String] {
        let status = self.pod.status.allContainerStatuses.first { $0.name == self.spec.name }
        guard let start = status?.state.running?.startedAt.seconds else { return [] }
        let references = PodReferences(CoreV1.PodSpec { $0.containers = [self.spec] })
        var clues: [String] = []
        for (type, names) in [("secrets", references.secrets), ("configmaps", references.configMaps)] {
            for name in names.sorted() {
                guard let source = await self.evidence.object(type, name, in: self.pod.namespace),
                    source.lastWriteSeconds > start
                else { continue }
                clues.append("\(source.shortTitle) has changed, but variables keep their old values until a restart")
            }
        }
        return clues
    }

    private func files() async -> [String] {
        var clues: [String] = []
        for mount in self.spec.volumeMounts {
            guard let source = self.pod.spec.volumes.first(where: { $0.name == mount.name })?.volumeSource else {
                continue
            }
            let path = mount.mountPath
            if let map = source.configMap,
                let found = await self.evidence.object(
                    CoreV1.ConfigMap.self,
                    map.localObjectReference.name,
                    in: self.pod.namespace
                )
            {
                let files = map.items.isEmpty ? Array(found.data.keys) + found.binaryData.keys : map.items.map(\.path)
                for (key, text) in found.data.sorted(by: { $0.key < $1.key }) where text.contains("\r\n") {
                    guard self.command.contains(mount.subPath == key ? path : "\(path)/\(key)") else { continue }
                    clues.append("\(key) in the ConfigMap \(found.metadata.name) has Windows line endings (CRLF)")
                }
                if !mount.subPath.isEmpty,
                    !files.contains(where: { $0 == mount.subPath || $0.hasPrefix(mount.subPath + "/") })
                {
                    let guess = Investigation.guess(Spelling.similar(to: mount.subPath, among: files).first)
                    clues.append("\(path) is a directory: the ConfigMap has no subPath \(mount.subPath)\(guess)")
                }
            }
            let mode = source.configMap?.defaultMode ?? source.secret?.defaultMode ?? source.projected?.defaultMode
            let program = self.spec.command.first ?? ""
            guard program.hasPrefix("/"), program.pathNames.starts(with: path.pathNames) else { continue }
            if self.says("no such file or directory"), mount.subPath.isEmpty {
                clues.append("the volume \(mount.name) is mounted at \(path), and hides the image's files there")
            } else if let mode, mode & 0o111 == 0, self.says("permission denied") {
                clues.append("\(program) is not executable: give the volume \(mount.name) the defaultMode 0755")
            }
        }
        return clues
    }

    /// Explains why it may not write a file, or bind a port.
    private func access() async -> [String] {
        let paths = self.words.flatMap(\.shellWords).filter { $0.hasPrefix("/") }
        let mount = self.spec.volumeMounts.filter { mount in
            paths.contains { $0.pathNames.starts(with: mount.mountPath.pathNames) }
        }.max {
            $0.mountPath.utf8.count < $1.mountPath.utf8.count
        }
        let volume = self.pod.spec.volumes.first { $0.name == mount?.name }
        let source = volume?.volumeSource
        if self.says("read-only file system") {
            if let mount,
                mount.readOnly || source?.configMap != nil || source?.secret != nil || source?.projected != nil
            {
                return ["the volume \(mount.name) at \(mount.mountPath) is mounted read-only"]
            }
            return self.spec.securityContext?.readOnlyRootFilesystem == true
                ? ["it has readOnlyRootFilesystem; mount an emptyDir where it writes"] : []
        }
        if self.says("locked", " lock", "in use"),
            let claim = volume.flatMap(self.pod.claimName) ?? self.pod.claimNames.first,
            let other = await self.evidence.list(CoreV1.Pod.self, in: self.pod.namespace)?.first(where: {
                $0.isReady && $0.uid != self.pod.uid && $0.claimNames.contains(claim)
            })
        {
            return ["\(other.title) uses the PVC \(claim) too; the strategy Recreate stops an old pod first"]
        }
        guard self.says("permission denied", "operation not permitted") else { return [] }
        var clues: [String] = []
        if let user = self.spec.securityContext?.runAsUser ?? self.pod.spec.securityContext?.runAsUser, user != 0 {
            var clue = "it runs as the user \(user) (runAsUser), and not as root"
            if source?.hostPath != nil {
                clue += "; fsGroup does not apply to its hostPath volume, so change that directory's owner on the node"
            } else if let mount, self.pod.spec.securityContext?.fsGroup == nil {
                clue += "; an fsGroup would give it access to the volume \(mount.name)"
            }
            clues.append(clue)
        }
        if let dropped = self.spec.securityContext?.capabilities?.drop, !dropped.isEmpty {
            clues.append("it drops the capabilities \(dropped.map { "\($0)" }.joined(separator: ", "))")
        }
        return clues
    }

    private func rights() async -> [String] {
        let account = self.pod.spec.serviceAccountName
        if self.says("serviceaccount/token"),
            !self.spec.volumeMounts.contains(where: { $0.mountPath.hasSuffix("/serviceaccount") })
        {
            return ["it has no token, since the pod or its service account has automountServiceAccountToken: false"]
        }
        guard self.says("system:serviceaccount:"), self.says("forbidden") else { return [] }
        let namespace = self.pod.namespace ?? ""
        guard let own = await self.evidence.list(RBACV1.RoleBinding.self, in: namespace) else { return [] }
        let global = await self.evidence.list(RBACV1.ClusterRoleBinding.self)
        let bindings = own.map(Manifest.init) + (global ?? []).map(Manifest.init)
        var clues: [String] = []
        for binding in bindings {
            let typed = RBACV1.RoleBinding(viewing: binding.json)
            let subjects = typed.subjects.filter { $0.kind == "ServiceAccount" && $0.name == account }
            guard let first = subjects.first else { continue }
            let type = typed.roleRef.kind.lowercased() + "s"
            let place = type == "roles" ? namespace : nil
            if !subjects.contains(where: { $0.namespace.nonEmpty ?? binding.namespace == namespace }) {
                clues.append(
                    "\(binding.shortTitle) is for the service account \(account) of the namespace \(first.namespace)"
                )
            } else if let role = await self.evidence.object(type, typed.roleRef.name, in: place) {
                let rules = RBACV1.Role(viewing: role.json).rules.prefix(5).map { rule in
                    "\(rule.verbs) on \(rule.resources) of the API groups \(rule.apiGroups)"
                }
                let scope = binding.namespace == nil ? "" : " in its own namespace"
                clues.append("\(role.shortTitle) allows it only \(rules.joined(separator: "; "))\(scope)")
            } else if await self.evidence.lacks(type, typed.roleRef.name, in: place) {
                clues.append("\(binding.shortTitle) refers to a missing \(typed.roleRef.kind), \(typed.roleRef.name)")
            }
        }
        return clues.isEmpty && global != nil ? ["no RoleBinding names its service account \(account)"] : clues
    }
}

extension Investigation {
    /// Returns the cause of a container's failure with the clues to it.
    func addingClues(to cause: Cause, about container: String, in pod: CoreV1.Pod) async -> Cause {
        guard cause.reason.isFailureOfProgram || cause.reason == .cannotStart,
            let spec = pod.spec.allContainers.first(where: { $0.name == container })
        else { return cause }
        var cause = cause
        cause.clues = await ContainerClues(investigation: self, pod: pod, spec: spec, words: cause.details).all()
        return cause
    }
}

extension String {
    /// The parts between spaces, quotes and a shell's operators.
    var shellWords: [String] {
        self.utf8.split(whereSeparator: " \t\n'\"`;&|()<>,[]".utf8.contains).map { String(decoding: $0, as: UTF8.self) }
    }
}
