internal import Core
internal import Glibc
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Runs the pods of the manifest directory, and publishes their mirror pods to the API server.
final class StaticPodSource: Sendable {
    private let path: String
    private let context: KubeletContext
    private let pods: PodManager
    private let client: KubernetesClient?
    private let cluster: APICluster?
    /// True if all pods had their mirrors at the last attempt.
    private let areShown = Mutex(false)

    private static let interval = Duration.seconds(5)
    private static let retryInterval = Duration.seconds(1)

    init(path: String, context: KubeletContext, pods: PodManager, client: KubernetesClient?, cluster: APICluster?) {
        self.path = path
        self.context = context
        self.pods = pods
        self.client = client
        self.cluster = cluster
    }

    /// Follows the directory until cancelled. The mirrors have a task of their own, because the API server may not
    /// answer.
    func run() async {
        let (scans, scanned) = AsyncStream.makeStream(of: [CoreV1.Pod].self, bufferingPolicy: .bufferingNewest(1))
        async let _ = self.showMirrors(scans)
        while !Task.isCancelled {
            scanned.yield(await self.scan())
            // At first the node itself may not be registered yet.
            let areShown = self.areShown.withLock { $0 }
            try? await self.context.clock.tick(every: areShown ? Self.interval : Self.retryInterval)
        }
    }

    /// Starts the pods of new manifests, and terminates the pods whose manifests are gone.
    @discardableResult
    func scan() async -> [CoreV1.Pod] {
        let directory = self.path
        let nodeName = self.context.node.name
        let now = self.context.clock.now()
        let results: [Result<CoreV1.Pod, OperationError>]
        do {
            results = try await FileThreads.run { try self.read(directory, nodeName: nodeName, now: now) }
            self.context.logger.succeeded(to: "list static pod manifests", directory)
        } catch let error as SyscallError where error.errno == ENOENT {
            results = []
        } catch {
            // A directory that cannot be read says nothing about its pods.
            self.context.logger.failed(to: "list static pod manifests", directory, cause: error, logAfter: .zero)
            return self.pods.pods.filter(StaticPod.isStatic)
        }
        var wanted: [CoreV1.Pod] = []
        for result in results {
            switch result {
            case .success(let pod): wanted.append(pod)
            case .failure(let error):
                self.context.logger.failed(
                    to: "read static pod manifest",
                    String(error.description.prefix { $0 != ":" }),
                    cause: error,
                    logAfter: .zero
                )
            }
        }
        let uids = Set(wanted.map(\.metadata.uid))
        let running = (self.pods.pods + self.pods.skippedPods).filter(StaticPod.isStatic)
        for pod in running where !uids.contains(pod.metadata.uid) { self.pods.remove(uid: pod.metadata.uid) }
        for pod in wanted where !self.pods.knows(uid: pod.metadata.uid) {
            // A changed manifest waits for the end of the pod it replaces.
            let isTaken = running.contains { other in
                other.metadata.name == pod.metadata.name && other.metadata.namespace == pod.metadata.namespace
            }
            if !isTaken { self.pods.update(pod) }
        }
        return wanted
    }

    private func read(
        _ directory: String,
        nodeName: String,
        now: Instant
    ) throws -> [Result<CoreV1.Pod, OperationError>] {
        try Files.names(in: directory).filter { !$0.hasPrefix(".") }.compactMap { name in
            let path = "\(directory)/\(name)"
            guard Files.kind(of: "\(path)/.") != .directory else { return nil }
            do {
                // Opening a named pipe would wait for its writer.
                let bytes = try Files.read(Descriptor(path: path, [.readOnly, .nonblocking]), path, upTo: 10 << 20)
                if self.context.configuration.sharesPodManifestPath, StaticPodFile(bytes) == .otherObjects {
                    return nil
                }
                return .success(
                    try StaticPodManifest.pod(bytes, path: path, nodeName: nodeName, now: now)
                )
            } catch let error as OperationError {
                return .failure(error)
            } catch {
                return .failure(OperationError("\(error)"))
            }
        }
    }

    // MARK: Mirrors

    private func showMirrors(_ scans: AsyncStream<[CoreV1.Pod]>) async {
        for await pods in scans {
            var areShown = true
            for pod in pods {
                let name = "\(pod.metadata.namespace)/\(pod.metadata.name)"
                if await self.showMirror(of: pod) {
                    self.context.logger.succeeded(to: "sync mirror pod", name)
                } else {
                    areShown = false
                }
            }
            self.areShown.withLock { $0 = areShown }
            await self.deleteOrphanedMirrors(besides: pods)
        }
    }

    /// Deletes the mirrors whose manifests were removed while no kubelet ran. A terminating pod keeps its own.
    private func deleteOrphanedMirrors(besides wanted: [CoreV1.Pod]) async {
        guard let cluster = self.cluster else { return }
        let known = wanted + self.pods.pods + self.pods.skippedPods
        for mirror in StaticPod.orphanedMirrors(among: cluster.podInformer.list(), known: known) {
            let namespace = mirror.metadata.namespace
            let name = mirror.metadata.name
            do {
                try await cluster.delete(mirror)
            } catch {
                self.context.logger.failed(to: "delete mirror pod", "\(namespace)/\(name)", cause: error)
                continue
            }
            self.context.logger.succeeded(to: "delete mirror pod", "\(namespace)/\(name)")
        }
    }

    /// Publishes the mirror pod; returns true if it exists.
    private func showMirror(of pod: CoreV1.Pod) async -> Bool {
        guard let client = self.client, let cluster = self.cluster else { return true }
        let namespace = pod.metadata.namespace
        let name = pod.metadata.name
        do {
            if let mirror = cluster.podInformer.get(ObjectKey(pod.metadata)) {
                let hash = mirror.metadata.annotations[CoreV1.Pod.mirrorAnnotation]
                if hash == pod.metadata.uid, mirror.metadata.deletionTimestamp == nil {
                    self.adopt(mirror, of: pod, cluster)
                    return true
                }
                try await cluster.delete(mirror)
            }
            let node: CoreV1.Node = try await client.get(name: self.context.node.name)
            self.adopt(try await client.create(StaticPodManifest.mirror(of: pod, node: node)), of: pod, cluster)
            return true
        } catch {
            // The informer may not have seen the mirror yet, so that is not logged at once.
            self.context.logger.failed(
                to: "sync mirror pod",
                "\(namespace)/\(name)",
                cause: error,
                logAfter: .seconds(10)
            )
            return false
        }
    }

    private func adopt(_ mirror: CoreV1.Pod, of pod: CoreV1.Pod, _ cluster: APICluster) {
        cluster.setMirror(mirror.metadata.uid, of: pod.metadata.uid)
        self.pods.mirrorChanged(mirror)
    }
}
