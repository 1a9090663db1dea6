/// An invalid EncryptionConfiguration, or a failure to decrypt a value with it.
package struct EncryptionError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The invalid field and what it should hold, or the reason why a value cannot be decrypted; never a secret.
    package var description: String
    /// True if the error is permanent: no configured key decrypts the value, so retrying cannot help.
    package var isLasting = false

    init(_ description: String, isLasting: Bool = false) {
        self.description = description
        self.isLasting = isLasting
    }

    init(field: String, _ problem: String) {
        self.description = "\(field): \(problem)"
    }
}
