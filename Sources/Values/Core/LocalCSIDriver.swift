/// The names of Martlet's own CSI driver, which its provisioner and the node share.
package enum LocalCSIDriver {
    /// The driver's name, which storage classes have as their provisioner.
    package static let name = "local.martlet.io"
    /// The topology key, whose value is the node's name.
    package static let nodeKey = "local.martlet.io/node"
}
