internal import Core
internal import Crypto

/// Names made of a text's hash: the same for the same text, and of a length and of letters that suit any object.
package enum HashName {
    /// SHA-256 in hexadecimal.
    package static func sha256(_ text: String) -> String { Hexadecimal.encode(SHA256.hash(data: Array(text.utf8))) }

    /// The object that says whether a volume of a CSI driver is attached to a node: the controller makes it, and the
    /// kubelet looks for it.
    package static func volumeAttachment(handle: String, driver: String, node: String) -> String {
        "csi-" + Self.sha256(handle + driver + node)
    }
}
