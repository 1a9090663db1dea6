// Made by protoc-gen-martlet from kms/v2.proto. Do not edit.

/// The types of `v2`.
package enum KMSV2 {}

extension KMSV2 {
    /// What the encrypted source of a data key is.
    ///
    /// v2.EncryptedDEKSourceType
    package struct EncryptedDEKSourceType: ProtobufEnum {
        package var rawValue: Int32
        package init(rawValue: Int32) { self.rawValue = rawValue }
        /// The key itself, for AES-GCM.
        package static let aesGcmKey = EncryptedDEKSourceType(rawValue: 0)
        /// A seed, from which each value's key is derived.
        package static let hkdfSha256XnonceAesGcmSeed = EncryptedDEKSourceType(rawValue: 1)
    }

    /// v2.StatusRequest
    package struct StatusRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 510) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// v2.StatusResponse
    package struct StatusResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 511) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// "v2".
        package var version: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// "ok", or what is wrong.
        package var healthz: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The key that the plugin encrypts with now.
        package var keyId: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// v2.DecryptRequest
    package struct DecryptRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 512) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var ciphertext: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Tells requests apart in logs.
        package var uid: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What the plugin said when it encrypted.
        package var keyId: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var annotations: [String: [UInt8]] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
    }

    /// v2.DecryptResponse
    package struct DecryptResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 513) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var plaintext: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// v2.EncryptRequest
    package struct EncryptRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 514) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var plaintext: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var uid: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// v2.EncryptResponse
    package struct EncryptResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 515) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var ciphertext: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var keyId: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Kept with what is encrypted, and given back to decrypt it.
        package var annotations: [String: [UInt8]] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
    }

    /// A value in the store, behind its prefix.
    ///
    /// v2.EncryptedObject
    package struct EncryptedObject: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 516) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var encryptedData: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var keyID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var encryptedDEKSource: [UInt8] {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var annotations: [String: [UInt8]] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        package var encryptedDEKSourceType: KMSV2.EncryptedDEKSourceType {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// The methods of v2.KeyManagementService.
    package enum KeyManagementService {
        package static let status = RPCMethod<KMSV2.StatusRequest, KMSV2.StatusResponse>(
            service: "v2.KeyManagementService", name: "Status",
            clientStreaming: false, serverStreaming: false)
        package static let decrypt = RPCMethod<KMSV2.DecryptRequest, KMSV2.DecryptResponse>(
            service: "v2.KeyManagementService", name: "Decrypt",
            clientStreaming: false, serverStreaming: false)
        package static let encrypt = RPCMethod<KMSV2.EncryptRequest, KMSV2.EncryptResponse>(
            service: "v2.KeyManagementService", name: "Encrypt",
            clientStreaming: false, serverStreaming: false)
    }

}
