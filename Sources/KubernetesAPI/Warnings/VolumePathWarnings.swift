internal import Wire

/// Warnings about overlapping paths in a volume: two files with one name, or a file where a directory must be.
enum VolumePathWarnings {
    private struct File {
        var path: String
        /// The file's source, if the volume has several.
        var source = ""

        var text: String {
            self.source.isEmpty ? GoSyntax.quoted(self.path) : "\(GoSyntax.quoted(self.path)) (\(self.source))"
        }
    }

    static func texts(_ volumes: [CoreV1.Volume]) -> [String] {
        volumes.flatMap { volume -> [String] in
            let source = volume.volumeSource
            let name = GoSyntax.quoted(volume.name)
            if let map = source.configMap {
                let origin = "ConfigMap \(GoSyntax.quoted(map.localObjectReference.name))"
                return Self.overlaps(map.items.map { File(path: $0.path) }, volume: name, origin: origin)
            }
            if let secret = source.secret {
                let origin = "Secret \(GoSyntax.quoted(secret.secretName))"
                return Self.overlaps(secret.items.map { File(path: $0.path) }, volume: name, origin: origin)
            }
            if let fields = source.downwardAPI {
                return Self.overlaps(fields.items.map { File(path: $0.path) }, volume: name, origin: "DownwardAPI")
            }
            guard let projected = source.projected else { return [] }
            let empty = projected.sources.filter(\.underlying.isEmpty)
            return empty.map { _ in "volume \(name) (Projected) has no sources provided" }
                + Self.overlaps(projected.sources.flatMap(Self.files), volume: name, origin: "Projected")
        }
    }

    private static func files(_ source: CoreV1.VolumeProjection) -> [File] {
        if let map = source.configMap {
            let origin = "ConfigMap \(GoSyntax.quoted(map.localObjectReference.name))"
            return map.items.map { File(path: $0.path, source: origin) }
        }
        if let secret = source.secret {
            let origin = "Secret \(GoSyntax.quoted(secret.localObjectReference.name))"
            return secret.items.map { File(path: $0.path, source: origin) }
        }
        if let fields = source.downwardAPI { return fields.items.map { File(path: $0.path, source: "DownwardAPI") } }
        if let token = source.serviceAccountToken { return [File(path: token.path, source: "ServiceAccountToken")] }
        guard let bundle = source.clusterTrustBundle else { return [] }
        let name = GoSyntax.quoted(bundle.name ?? bundle.signerName ?? "")
        return [File(path: bundle.path, source: "ClusterTrustBundle \(name)")]
    }

    private static func overlaps(_ files: [File], volume: String, origin: String) -> [String] {
        var warnings: [String] = []
        var seen: [File] = []
        for var file in files {
            while file.path.hasSuffix("/") { file.path.removeLast() }
            guard !file.path.isEmpty else { continue }
            let folder = file.path + "/"
            for other in seen where folder.hasPrefix(other.path + "/") || (other.path + "/").hasPrefix(folder) {
                warnings.append("volume \(volume) (\(origin)): overlapping paths: \(file.text) with \(other.text)")
            }
            seen.append(file)
        }
        return warnings
    }
}
