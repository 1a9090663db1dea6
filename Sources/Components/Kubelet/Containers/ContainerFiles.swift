internal import Core
internal import KubernetesAPI
internal import Linux
internal import Logging

/// Makes the files and mounts of one container. Blocking.
struct ContainerFiles {
    let pod: CoreV1.Pod
    let container: CoreV1.Container
    let paths: PodPaths
    /// The host paths of the pod's volumes, by name.
    let volumes: [String: String]
    /// The image references of the pod's image volumes, keyed by `PodSpec.imageName(ofVolume:)`.
    let images: [String: String]
    let system: any SystemCalls
    let logger: Logger
    /// True if the runtime can make mounts recursively read-only, which decides about `IfPossible`.
    var hasRecursiveReadOnly = false

    /// The mounts in the order in which they are made.
    func mounts(
        attempt: UInt32,
        environment: EnvironmentBuilder.Variables
    ) throws(StartFailure) -> [CRI.Mount] {
        let values = TextMap(environment.map { ($0.name, $0.value) })
        var mounts: [CRI.Mount] = []
        for (index, volumeMount) in self.container.volumeMounts.enumerated() {
            mounts.append(try self.mount(volumeMount, index, environment: values))
        }
        let own = Set(self.container.volumeMounts.map(\.mountPath))
        do throws(SyscallError) {
            if !own.contains("/etc/hosts") {
                mounts.append(Self.bind(self.paths.hostsFile, at: "/etc/hosts"))
            }
            let path = ContainerConfigBuilder.terminationMessagePath(self.container)
            if !own.contains(path) {
                mounts.append(Self.bind(try self.makeTerminationFile(attempt: attempt), at: path))
            }
            try self.makeMountPoints(for: mounts)
        } catch {
            throw StartFailure(.config, "failed to create the container's files: \(error)")
        }
        return mounts
    }

    /// Makes the mount points that lie in volumes made from API objects.
    /// - Parameter mounts: those of the container's `volumeMounts`, in their order, and then any others.
    private func makeMountPoints(for mounts: [CRI.Mount]) throws(SyscallError) {
        let volumeMounts = Array(self.container.volumeMounts)
        for nested in NestedMount.all(among: mounts.map(\.containerPath)) where nested.outer < volumeMounts.count {
            let name = volumeMounts[nested.outer].name
            let place = mounts[nested.outer].hostPath
            // A subPath has another place, which lasts only until the volume's next update.
            guard self.source(of: name)?.isMadeOfObjects == true, place == self.volumes[name] else { continue }
            // An image volume has no host path, and the runtime creates a missing one as a directory.
            let source = mounts[nested.inner].hostPath
            let isDirectory = !Files.exists(source) || Files.exists(source + "/.")
            try AtomicDirectory(volume: try self.paths.openRoot().makeDirectory(place))
                .makeMountPoint(nested.names, isDirectory: isDirectory)
        }
    }

    /// The block volumes that the container sees as devices.
    func devices() throws(StartFailure) -> [CRI.Device] {
        var devices: [CRI.Device] = []
        for device in self.container.volumeDevices {
            guard let place = self.volumes[device.name] else {
                throw StartFailure(.config, "volume \"\(device.name)\" of the container is not mounted")
            }
            devices.append(
                CRI.Device {
                    $0.hostPath = place
                    $0.containerPath = device.devicePath
                    $0.permissions = self.isAlwaysReadOnly(device.name) ? "r" : "mrw"
                }
            )
        }
        return devices
    }

    private static func bind(_ hostPath: String, at containerPath: String) -> CRI.Mount {
        CRI.Mount {
            $0.hostPath = hostPath
            $0.containerPath = containerPath
        }
    }

    /// Creates the termination message file. It is world-writable, because the container may run as any user.
    private func makeTerminationFile(attempt: UInt32) throws(SyscallError) -> String {
        let path = self.paths.terminationMessage(self.container.name, attempt: attempt)
        try self.paths.openRoot().write([], to: path, mode: 0o666)
        return path
    }

    private func mount(
        _ volumeMount: CoreV1.VolumeMount,
        _ index: Int,
        environment: TextMap<String>
    ) throws(StartFailure) -> CRI.Mount {
        var mount = CRI.Mount()
        let subPath = try Self.subPath(of: volumeMount, environment: environment)
        if let image = self.images[CoreV1.PodSpec.imageName(ofVolume: volumeMount.name)] {
            mount.image.image = image
            if !subPath.isEmpty { mount.imageSubPath = subPath }
        } else if let place = self.volumes[volumeMount.name] {
            mount.hostPath = subPath.isEmpty ? place : try self.part(subPath, of: volumeMount.name, at: place, index)
        } else {
            throw StartFailure(.config, "volume \"\(volumeMount.name)\" of the container is not mounted")
        }
        let path = volumeMount.mountPath
        mount.containerPath = path.hasPrefix("/") ? path : "/\(path)"
        mount.readonly = volumeMount.readOnly || self.isAlwaysReadOnly(volumeMount.name)
        switch volumeMount.mountPropagation {
        case .hostToContainer: mount.propagation = .propagationHostToContainer
        case .bidirectional: mount.propagation = .propagationBidirectional
        default: mount.propagation = .propagationPrivate
        }
        let mode = volumeMount.readOnly ? volumeMount.recursiveReadOnly : nil
        mount.recursiveReadOnly = mode == .enabled || (mode == .ifPossible && self.hasRecursiveReadOnly)
        return mount
    }

    /// The part of its volume that a mount wants; empty for all of it.
    private static func subPath(
        of volumeMount: CoreV1.VolumeMount,
        environment: TextMap<String>
    ) throws(StartFailure) -> String {
        let subPath: String
        if volumeMount.subPathExpr.isEmpty {
            subPath = volumeMount.subPath
        } else {
            var expansion = VariableExpansion(bytesMax: VariableExpansion.pathBytesMax)
            let place = "the subPathExpr of volume \"\(volumeMount.name)\""
            subPath = try expansion.expand(volumeMount.subPathExpr, in: place) { environment[$0] }
            guard !subPath.contains("$(") else {
                let text = "missing value for \"\(volumeMount.subPathExpr)\""
                throw StartFailure(.config, "failed to expand subpath: \(text)")
            }
            // The kernel would end the path there, after a part that looks harmless as a whole.
            guard !subPath.utf8.contains(0) else { throw StartFailure(.config, "\(place) contains the character NUL") }
        }
        if subPath.hasPrefix("/") {
            throw StartFailure(.config, "error SubPath `\(subPath)` must not be an absolute path")
        }
        if subPath.split(separator: "/").contains("..") {
            throw StartFailure(.config, "unable to provision SubPath `\(subPath)`: must not contain '..'")
        }
        return subPath
    }

    /// The host path of a volume mount's `subPath`.
    private func part(
        _ subPath: String,
        of volume: String,
        at hostPath: String,
        _ index: Int
    ) throws(StartFailure) -> String {
        // A `hostPath` without a type is not checked when it is mounted.
        guard Files.exists(hostPath) else { throw StartFailure(.config, "stat \(hostPath): no such file or directory") }
        let target = self.paths.subPath(of: volume, container: self.container.name, index: index)
        do {
            try SubPath(volume: hostPath, path: subPath).bind(at: target, in: self.paths.openRoot(), self.system)
            if !self.pod.spec.hasBidirectionalMounts { try self.system.shieldOrigin(ofBindAt: target) }
            return target
        } catch {
            // The details are only logged, so that the pod's status does not reveal the host's layout.
            self.logger.warning("failed to bind-mount subPath", metadata: [LogKey.error: "\(error)"])
            let place = "volumeMount \"\(volume)\" of container \"\(self.container.name)\""
            let step = error is SubPath.CreationError ? "create subPath directory" : "prepare subPath"
            throw StartFailure(.config, "failed to \(step) for \(place)")
        }
    }

    /// True if the volume is always read-only: volumes made from API objects change only through them, and others may
    /// be declared read-only.
    private func isAlwaysReadOnly(_ volume: String) -> Bool {
        guard let source = self.source(of: volume) else { return false }
        let declared = [
            source.persistentVolumeClaim?.readOnly, source.nfs?.readOnly, source.iscsi?.readOnly, source.csi?.readOnly,
        ]
        return declared.contains(true) || source.image != nil || source.isMadeOfObjects
    }

    private func source(of volume: String) -> CoreV1.VolumeSource? {
        self.pod.spec.volumes.first { $0.name == volume }?.volumeSource
    }
}
