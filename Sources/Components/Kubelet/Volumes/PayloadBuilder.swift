internal import Core
internal import KubernetesAPI

/// Computes the files of configMap, secret, downwardAPI and projected volumes. Pure: what they refer to was fetched.
struct PayloadBuilder {
    /// A service-account token with the moment by which it is to be renewed.
    struct Token: Hashable, Sendable {
        var text: String
        var refreshAt: Instant
        /// The token's expiration time, as reported by the API server.
        var expiration = MetaV1.Time()
    }

    private static let defaultMode: Int32 = 0o644
    private static let pageBytes = 4096
    /// The limit for all such volumes of one pod. Their items may repeat one large value any number of times.
    private static let podBytesMax = 128 << 20

    let fields: PodFields
    let references: ReferencedObjects
    /// The tokens, by their projections. Several volumes may have different tokens under the same path.
    var tokens: [CoreV1.ServiceAccountTokenProjection: Token] = [:]
    var trustBundles: [TrustBundles.Bundle] = []
    /// The keys and certificates of one volume, by their paths.
    var certificateFiles: TextMap<String> = [:]

    /// Throws if `sizeBytes` exceeds the limit for one pod's volumes.
    static func check(sizeBytes: Int) throws(OperationError) {
        guard sizeBytes > Self.podBytesMax else { return }
        throw OperationError(
            "the pod's configMap, secret, downwardAPI and projected volumes exceed \(Self.podBytesMax >> 20) MiB "
                + "together; mount fewer items"
        )
    }

    /// Returns a volume's files; nil for other volume types.
    func payload(of source: CoreV1.VolumeSource) throws(OperationError) -> VolumePayload? {
        var payload = VolumePayload()
        if let configMap = source.configMap {
            let name = configMap.localObjectReference.name
            let mode = configMap.defaultMode ?? Self.defaultMode
            try self.addConfigMap(name, items: configMap.items, mode: mode, optional: configMap.optional, to: &payload)
        } else if let secret = source.secret {
            let mode = secret.defaultMode ?? Self.defaultMode
            try self.addSecret(
                secret.secretName,
                items: secret.items,
                mode: mode,
                optional: secret.optional,
                to: &payload
            )
        } else if let downward = source.downwardAPI {
            try self.addFields(downward.items, downward.defaultMode ?? Self.defaultMode, to: &payload)
        } else if let projected = source.projected {
            let mode = projected.defaultMode ?? Self.defaultMode
            for projection in projected.sources { try self.add(projection, mode, to: &payload) }
        } else {
            return nil
        }
        return payload
    }

    private func add(
        _ projection: CoreV1.VolumeProjection,
        _ mode: Int32,
        to payload: inout VolumePayload
    ) throws(OperationError) {
        if let configMap = projection.configMap {
            let name = configMap.localObjectReference.name
            try self.addConfigMap(name, items: configMap.items, mode: mode, optional: configMap.optional, to: &payload)
        }
        if let secret = projection.secret {
            let name = secret.localObjectReference.name
            try self.addSecret(name, items: secret.items, mode: mode, optional: secret.optional, to: &payload)
        }
        if let downward = projection.downwardAPI { try self.addFields(downward.items, mode, to: &payload) }
        if let projection = projection.serviceAccountToken, let token = self.tokens[projection] {
            try self.addCredential(token.text, at: projection.path, mode, to: &payload)
        }
        if let bundle = projection.clusterTrustBundle {
            try self.addCredential(bundle.anchors(among: self.trustBundles), at: bundle.path, mode, to: &payload)
        }
        for path in projection.podCertificate?.paths ?? [] {
            if let text = self.certificateFiles[path] { try self.addCredential(text, at: path, mode, to: &payload) }
        }
    }

    /// Adds a token, a key or certificates. If the pod has one user or an `fsGroup`, only they may read it.
    private func addCredential(
        _ text: String,
        at path: String,
        _ mode: Int32,
        to payload: inout VolumePayload
    ) throws(OperationError) {
        let spec = self.fields.pod.spec
        let users = Set(
            (spec.initContainers + spec.containers).map {
                $0.securityContext?.runAsUser ?? spec.securityContext?.runAsUser
            }
        )
        let user = users.count == 1 ? users.compactMap(\.self).first : nil
        let isPrivate = user != nil || spec.securityContext?.fsGroup != nil
        try Self.add(Array(text.utf8), at: path, isPrivate ? 0o600 : mode, to: &payload)
        payload.files[path]?.user = user.map { UInt32(clamping: $0) }
    }

    private func addConfigMap(
        _ name: String,
        items: [CoreV1.KeyToPath],
        mode: Int32,
        optional: Bool?,
        to payload: inout VolumePayload
    ) throws(OperationError) {
        guard let configMap = self.references.configMaps[name] else {
            if optional == true { return }
            throw OperationError("configmap \"\(name)\" not found")
        }
        let data = configMap.data.mapValues { Array($0.utf8) }.merging(configMap.binaryData) { text, _ in text }
        let errorText = "configmap references non-existent config key"
        try Self.add(data, items: items, mode: mode, optional: optional, ifMissing: errorText, to: &payload)
    }

    private func addSecret(
        _ name: String,
        items: [CoreV1.KeyToPath],
        mode: Int32,
        optional: Bool?,
        to payload: inout VolumePayload
    ) throws(OperationError) {
        guard let secret = self.references.secrets[name] else {
            if optional == true { return }
            throw OperationError("secret \"\(name)\" not found")
        }
        let errorText = "references non-existent secret key"
        try Self.add(secret.data, items: items, mode: mode, optional: optional, ifMissing: errorText, to: &payload)
    }

    /// Adds a file for each key that `items` names, or for every key if `items` is empty.
    private static func add(
        _ data: [String: [UInt8]],
        items: [CoreV1.KeyToPath],
        mode: Int32,
        optional: Bool?,
        ifMissing errorText: String,
        to payload: inout VolumePayload
    ) throws(OperationError) {
        if items.isEmpty {
            for key in data.keys.sorted() { try Self.add(data[key] ?? [], at: key, mode, to: &payload) }
        }
        for item in items {
            guard let bytes = data[item.key] else {
                if optional == true { continue }
                throw OperationError("\(errorText): \(item.key)")
            }
            try Self.add(bytes, at: item.path, item.mode ?? mode, to: &payload)
        }
    }

    private func addFields(
        _ items: [CoreV1.DownwardAPIVolumeFile],
        _ mode: Int32,
        to payload: inout VolumePayload
    ) throws(OperationError) {
        for item in items {
            guard let value = self.fields.text(of: item) else {
                throw OperationError("downward API field of \(item.path) is not supported")
            }
            try Self.add(Array(value.utf8), at: item.path, item.mode ?? mode, to: &payload)
        }
    }

    private static func add(
        _ bytes: [UInt8],
        at path: String,
        _ mode: Int32,
        to payload: inout VolumePayload
    ) throws(OperationError) {
        guard VolumePayload.isSafe(path) else {
            throw OperationError(
                "invalid path \"\(path.prefix(256))\": must be below the volume, be shorter than 4096 bytes and not "
                    + "start with '..'"
            )
        }
        payload.sizeBytes += Self.pageBytes * path.split(separator: "/").count + bytes.count
        try Self.check(sizeBytes: payload.sizeBytes)
        payload.files[path] = VolumePayload.File(bytes: bytes, mode: UInt32(bitPattern: mode) & 0o777)
    }
}
