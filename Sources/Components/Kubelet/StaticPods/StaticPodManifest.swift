internal import APIRules
internal import Core
internal import Documents
internal import KubernetesAPI

/// Reads the manifest of a static pod. Pure.
enum StaticPodManifest {
    /// The pod as it runs on a node.
    /// - Throws: `OperationError` that says what is wrong with the text.
    static func pod(
        _ bytes: [UInt8],
        path: String,
        nodeName: String,
        now: Instant
    ) throws(OperationError) -> CoreV1.Pod {
        var pod: CoreV1.Pod
        do {
            let value = try YAMLReader.value(bytes)
            guard value["kind"]?.string == "Pod" else { throw OperationError("\(path) holds no Pod") }
            pod = try CoreV1.Pod(json: value.encoded)
        } catch let error as OperationError {
            throw error
        } catch {
            throw OperationError("\(path) cannot be read: \(error)")
        }
        guard !pod.metadata.name.isEmpty, !pod.spec.containers.isEmpty else {
            throw OperationError("\(path) holds a pod without a name or without containers")
        }
        Defaults.apply(to: &pod)
        PodLevelDefaults.apply(to: &pod.spec)
        let hash = Self.hash(bytes + Array("\(path)\0\(nodeName)".utf8))
        pod.metadata.name += "-\(nodeName.lowercased())"
        if pod.metadata.namespace.isEmpty { pod.metadata.namespace = "default" }
        pod.metadata.uid = hash
        pod.metadata.annotations[StaticPod.hashAnnotation] = hash
        pod.metadata.annotations[StaticPod.sourceAnnotation] = "file"
        let seconds = now.secondsSinceEpoch
        pod.metadata.annotations["kubernetes.io/config.seen"] = TimeText.encode(seconds: seconds)
        // This toleration keeps taints from evicting a static pod.
        pod.spec.tolerations.append(
            CoreV1.Toleration {
                $0.operator = .exists
                $0.effect = .noExecute
            }
        )
        pod.status = CoreV1.PodStatus()
        if let pods = ResourceRegistry.builtIn.resource(of: GroupVersionKind(apiVersion: "v1", kind: "Pod")),
            let problem = Validation.create(pod.underlying, pods).first
        {
            throw OperationError("\(path) holds an invalid pod: \(problem)")
        }
        // The pod would run unseen, because the API server refuses such a mirror pod.
        if let resource = pod.spec.firstAPIReference {
            throw OperationError("\(path) holds an invalid pod: static pods may not reference \(resource)")
        }
        pod.spec.nodeName = nodeName
        return pod
    }

    /// The mirror pod that represents a static pod in the API server.
    static func mirror(of pod: CoreV1.Pod, node: CoreV1.Node) -> CoreV1.Pod {
        var mirror = pod
        mirror.metadata.uid = ""
        mirror.metadata.annotations[CoreV1.Pod.mirrorAnnotation] =
            pod.metadata.annotations[StaticPod.hashAnnotation] ?? ""
        var owner = node.ownerReference
        owner.controller = true
        mirror.metadata.ownerReferences = [owner]
        return mirror
    }

    /// Returns a static pod's UID: a 128-bit hexadecimal hash, made of two 64-bit FNV-1a hashes with different seeds.
    private static func hash(_ bytes: [UInt8]) -> String {
        var low = FNV1a.hash64([])
        var high: UInt64 = 0x6c62_272e_07bb_0142
        for byte in bytes {
            low = FNV1a.hash64(CollectionOfOne(byte), basis: low)
            high = FNV1a.hash64(CollectionOfOne(byte), basis: high ^ low)
        }
        return Hexadecimal.encode(word: high) + Hexadecimal.encode(word: low)
    }
}
