internal import Core
internal import Crypto

/// Names derived from the hash of a text. They are stable, and their length and characters are valid for any object.
package enum HashName {
    /// SHA-256 in hexadecimal.
    package static func sha256(_ text: String) -> String { Hexadecimal.encode(SHA256.hash(data: Array(text.utf8))) }

    /// Returns the name of a CSI volume in a Node's `volumesInUse`.
    package static func volumeInUse(handle: String, driver: String) -> String {
        "kubernetes.io/csi/\(driver)^\(handle)"
    }

    /// Returns the name of the VolumeAttachment of a CSI volume on a node. The controller creates that object, and the
    /// kubelet looks it up.
    package static func volumeAttachment(handle: String, driver: String, node: String) -> String {
        "csi-" + Self.sha256(handle + driver + node)
    }
}
