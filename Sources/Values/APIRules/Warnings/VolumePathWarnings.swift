internal import KubernetesAPI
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
        var warnings = PairwiseWarnings()
        for volume in volumes {
            let source = volume.volumeSource
            let name = GoSyntax.quoted(volume.name)
            func check(_ files: [File], origin: String) {
                Self.addOverlaps(of: files, volume: name, origin: origin, to: &warnings)
            }
            if let map = source.configMap {
                let origin = "ConfigMap \(GoSyntax.quoted(map.localObjectReference.name))"
                check(map.items.map { File(path: $0.path) }, origin: origin)
            } else if let secret = source.secret {
                check(secret.items.map { File(path: $0.path) }, origin: "Secret \(GoSyntax.quoted(secret.secretName))")
            } else if let fields = source.downwardAPI {
                check(fields.items.map { File(path: $0.path) }, origin: "DownwardAPI")
            } else if let projected = source.projected {
                let empty = projected.sources.filter(\.underlying.isEmpty)
                warnings.texts += repeatElement(
                    "volume \(name) (Projected) has no sources provided",
                    count: empty.count
                )
                check(projected.sources.flatMap(Self.files), origin: "Projected")
            }
        }
        return warnings.texts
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
        if let certificate = source.podCertificate {
            return [
                File(path: certificate.certificateChainPath, source: "PodCertificate chain"),
                File(path: certificate.keyPath, source: "PodCertificate key"),
                File(path: certificate.credentialBundlePath, source: "PodCertificate credential bundle"),
            ]
        }
        guard let bundle = source.clusterTrustBundle else { return [] }
        let name = GoSyntax.quoted(bundle.name ?? bundle.signerName ?? "")
        return [File(path: bundle.path, source: "ClusterTrustBundle \(name)")]
    }

    private static func addOverlaps(
        of files: [File],
        volume: String,
        origin: String,
        to warnings: inout PairwiseWarnings
    ) {
        var seen: [(file: File, folder: String)] = []
        for var file in files {
            while file.path.hasSuffix("/") { file.path.removeLast() }
            guard !file.path.isEmpty else { continue }
            let folder = file.path + "/"
            warnings.compare(with: seen) { other in
                guard folder.hasPrefix(other.folder) || other.folder.hasPrefix(folder) else { return nil }
                return "volume \(volume) (\(origin)): overlapping paths: \(file.text) with \(other.file.text)"
            }
            seen.append((file, folder))
        }
    }
}
