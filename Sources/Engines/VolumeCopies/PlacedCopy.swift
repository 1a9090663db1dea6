/// A copy together with its node.
package struct PlacedCopy: Hashable, Sendable {
    package var node: String
    package var copy: VolumeCopy

    /// Pairs a copy with the node that has reported it.
    package init(_ copy: VolumeCopy, on node: String) {
        self.node = node
        self.copy = copy
    }

    /// The name by which commands refer to it: `NODE/PLACE/VOLUME`.
    package var name: String { "\(self.node)/\(self.copy.place.name)/\(self.copy.volume)" }
}
