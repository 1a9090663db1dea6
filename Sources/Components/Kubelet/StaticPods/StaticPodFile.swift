internal import Documents
internal import KubernetesAPI

/// The content of a file in the directory of static pods, which a control plane shares with other manifests.
package enum StaticPodFile: Sendable {
    /// One Pod and nothing else.
    case pod
    /// Any other YAML or JSON.
    case otherObjects
    case malformed

    /// Looks at a file's bytes.
    package init(_ bytes: [UInt8]) {
        if Self.namesOtherKind(bytes) {
            self = .otherObjects
        } else if let documents = try? YAMLReader.documents(bytes).filter({ $0 != .null }) {
            self = documents.count == 1 && documents[0]["kind"] == "Pod" ? .pod : .otherObjects
        } else {
            self = .malformed
        }
    }

    /// Returns why the kubelet would not run a file's pod as it is written; nil if it would.
    package static func problem(in bytes: [UInt8]) -> String? {
        do {
            _ = try StaticPodManifest.pod(bytes, path: "it", nodeName: "node", now: Instant(nanosecondsSinceEpoch: 0))
            var decoder = MessageJSONDecoder()
            _ = try decoder.decode(YAMLReader.value(bytes), as: CoreV1.Pod.schema)
            return decoder.unknownFields.first.map { "the unknown field \($0) is ignored" }
        } catch {
            return "\(error)"
        }
    }

    /// True if a line such as `kind: Service` settles the matter, which spares each scan the parsing of large files.
    private static func namesOtherKind(_ bytes: [UInt8]) -> Bool {
        let key = Array("kind: ".utf8)
        return bytes.split(separator: UInt8(ascii: "\n")).contains { line in
            guard line.starts(with: key), let initial = line.dropFirst(key.count).first else { return false }
            return (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(initial) && initial != UInt8(ascii: "P")
        }
    }
}
