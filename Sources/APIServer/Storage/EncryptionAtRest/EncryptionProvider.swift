/// An entry of an EncryptionConfiguration's `providers`.
enum EncryptionProvider: Sendable {
    case cipher(ValueCipher)
    case plugin(KMSPlugin.Settings)
}
