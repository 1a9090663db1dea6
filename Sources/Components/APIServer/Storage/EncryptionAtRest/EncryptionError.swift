/// A failure to encrypt or decrypt a value, or to use an EncryptionConfiguration.
package struct EncryptionError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The reason, which never holds a secret.
    package var description: String
    /// True if the error is permanent: no configured key decrypts the value, so retrying cannot help.
    package var isLasting = false

    init(_ description: String, isLasting: Bool = false) {
        self.description = description
        self.isLasting = isLasting
    }
}
