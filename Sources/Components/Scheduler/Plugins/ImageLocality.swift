internal import KubernetesAPI
internal import Wire

/// ImageLocality: prefers nodes that have the pod's images. Large images count more, and rare ones less, so that
/// replicas do not all go to the first node that pulled theirs.
enum ImageLocalityScore: Score {
    private static let bytesMin = 23.0 * 1024 * 1024
    private static let bytesMaxPerImage = 1000.0 * 1024 * 1024

    static func scores(of nodes: [NodeSlot], _ input: PluginInput) -> [Int]? {
        let spec = input.pod.pod.spec
        guard !input.cluster.images.isEmpty else { return nil }
        let containers = (spec.initContainers + spec.containers).map(\.image)
        let names = (containers + spec.volumes.compactMap { $0.volumeSource.image?.reference }).map(Self.tagged)
        let images = names.compactMap { input.cluster.images[$0] }
        guard !images.isEmpty else { return nil }
        let nodeCount = Double(input.cluster.order.count)
        let bytesMax = Self.bytesMaxPerImage * Double(names.count)
        let scores = input.cluster.memo(.imageLocality(names)) { node in
            let bytes = images.filter { $0.nodes.contains(node.slot) }
                .reduce(0) { $0 + (Double($1.sizeBytes) * Double($1.nodes.count) / nodeCount).rounded(.down) }
            let bounded = min(max(bytes, Self.bytesMin), bytesMax)
            return Int32(Self.percent(bounded - Self.bytesMin, of: bytesMax - Self.bytesMin))
        }
        return scores.answers(of: nodes)
    }

    private static func tagged(_ image: String) -> String {
        let last = image.utf8.last { $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "/") }
        return last == UInt8(ascii: ":") ? image : image + ":latest"
    }
}
