/// The CSI driver of volumes that are directories on their node.
package final class LocalVolumeDriver: Sendable {}
