/// The mode of image sharing between nodes (`--image-sharing`). Content is verified by its digest, whichever node sends
/// it. A tag cannot be verified, so the modes differ in whose word for a tag is taken.
package enum ImageSharing: String, CaseIterable, Sendable {
    /// A control plane's tag comes before the registry, and any other node's only if the registry gives none.
    case auto
    /// Every node's tag comes before the registry.
    case trusting
    /// As `auto`, but a worker counts only if it is trusted, and has imported the tag or pulled it from its registry.
    case strict
    /// Images are neither served nor fetched.
    case disabled = "none"

    /// A node's answer to the question which image a name means.
    struct Offer: Sendable {
        var node: ImagePeer
        var name: SharedImageName
    }

    /// The decision on the offers for a name.
    enum Choice: Equatable, Sendable {
        case nothing
        /// The image is fetched without asking its registry.
        case first(ImageDigest, from: [ImagePeer])
        /// The image is fetched if its registry does not resolve the name.
        case last(ImageDigest, from: [ImagePeer])
        /// Equally trusted nodes have different images, so that none of them is believed.
        case conflict([ImagePeer])
    }

    /// Decides which of the offers to believe.
    func choose(among offers: [Offer], for reference: ImageReference) -> Choice {
        guard self != .disabled else { return .nothing }
        if let digest = reference.digest {
            let nodes = offers.filter { $0.name.digest == digest }.map(\.node)
            return nodes.isEmpty ? .nothing : .first(digest, from: nodes)
        }
        // A copy counts least even on a control plane, which may have taken a worker's word for it.
        let originals = offers.filter(\.name.isOriginal)
        let ofControlPlanes = originals.filter(\.node.isControlPlane)
        let ranks = [ofControlPlanes] + (self == .strict ? [originals.filter(\.node.isTrusted)] : [originals, offers])
        guard let best = ranks.first(where: { !$0.isEmpty }), let digest = best.first?.name.digest else {
            return .nothing
        }
        guard best.allSatisfy({ $0.name.digest == digest }) else { return .conflict(best.map(\.node)) }
        let nodes = offers.filter { $0.name.digest == digest }.map(\.node)
        return self == .trusting || !ofControlPlanes.isEmpty ? .first(digest, from: nodes) : .last(digest, from: nodes)
    }
}
