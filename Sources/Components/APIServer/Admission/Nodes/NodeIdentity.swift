extension User {
    private static let nodePrefix = "system:node:"
    static let nodesGroup = "system:nodes"

    /// The name of the node that this user is; nil if it is not a node, and empty for a node without a name.
    var nodeName: String? {
        guard self.groups.contains(Self.nodesGroup) else { return nil }
        return self.name.hasPrefix(Self.nodePrefix) ? String(self.name.dropFirst(Self.nodePrefix.count)) : nil
    }
}
