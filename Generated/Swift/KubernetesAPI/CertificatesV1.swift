// Made by protoc-gen-martlet from kubernetes/certificates/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.certificates.v1.
@usableFromInline package enum CertificatesV1 {}

extension CertificatesV1 {
    /// The values of `CertificateSigningRequestCondition.type`.
    @usableFromInline package struct RequestConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var approved: Self { Self(rawValue: "Approved") }
        @inlinable package static var denied: Self { Self(rawValue: "Denied") }
        @inlinable package static var failed: Self { Self(rawValue: "Failed") }
    }

    /// The values of `CertificateSigningRequestSpec.usages`.
    @usableFromInline package struct KeyUsage: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var signing: Self { Self(rawValue: "signing") }
        @inlinable package static var digitalSignature: Self { Self(rawValue: "digital signature") }
        @inlinable package static var contentCommitment: Self { Self(rawValue: "content commitment") }
        @inlinable package static var keyEncipherment: Self { Self(rawValue: "key encipherment") }
        @inlinable package static var keyAgreement: Self { Self(rawValue: "key agreement") }
        @inlinable package static var dataEncipherment: Self { Self(rawValue: "data encipherment") }
        @inlinable package static var certSign: Self { Self(rawValue: "cert sign") }
        @inlinable package static var crlSign: Self { Self(rawValue: "crl sign") }
        @inlinable package static var encipherOnly: Self { Self(rawValue: "encipher only") }
        @inlinable package static var decipherOnly: Self { Self(rawValue: "decipher only") }
        @inlinable package static var any: Self { Self(rawValue: "any") }
        @inlinable package static var serverAuth: Self { Self(rawValue: "server auth") }
        @inlinable package static var clientAuth: Self { Self(rawValue: "client auth") }
        @inlinable package static var codeSigning: Self { Self(rawValue: "code signing") }
        @inlinable package static var emailProtection: Self { Self(rawValue: "email protection") }
        @inlinable package static var smime: Self { Self(rawValue: "s/mime") }
        @inlinable package static var ipsecEndSystem: Self { Self(rawValue: "ipsec end system") }
        @inlinable package static var ipsecTunnel: Self { Self(rawValue: "ipsec tunnel") }
        @inlinable package static var ipsecUser: Self { Self(rawValue: "ipsec user") }
        @inlinable package static var timestamping: Self { Self(rawValue: "timestamping") }
        @inlinable package static var ocspSigning: Self { Self(rawValue: "ocsp signing") }
        @inlinable package static var microsoftSgc: Self { Self(rawValue: "microsoft sgc") }
        @inlinable package static var netscapeSgc: Self { Self(rawValue: "netscape sgc") }
    }

    /// Asks for a certificate. It is issued once the request is approved.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequest
    package struct CertificateSigningRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1064) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What certificate is wanted, and by whom.
        package var spec: CertificatesV1.CertificateSigningRequestSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the request is approved, and the certificate.
        package var status: CertificatesV1.CertificateSigningRequestStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An observation about a request.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequestCondition
    package struct CertificateSigningRequestCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1065) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Approved, Denied or Failed.
        package var type: CertificatesV1.RequestConditionType {
            get { CertificatesV1.RequestConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When the condition was last written.
        package var lastUpdateTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// True, False or Unknown. For Approved and Denied only True.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[6]) }
            set { self.underlying[6] = newValue.rawValue }
        }
    }

    /// A list of CertificateSigningRequest objects.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequestList
    package struct CertificateSigningRequestList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1066) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CertificatesV1.CertificateSigningRequest] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What certificate is wanted, and by whom. It cannot be changed.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequestSpec
    package struct CertificateSigningRequestSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1067) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The request, a PEM block of PKCS #10, in base64.
        package var request: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of who asks. Set by the server.
        package var username: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The identifier of who asks. Set by the server.
        package var uid: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The groups of who asks. Set by the server.
        package var groups: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// What the key may be used for, such as digital signature or client auth.
        package var usages: [CertificatesV1.KeyUsage] {
            get { self.underlying[list: 5].map(CertificatesV1.KeyUsage.init(rawValue:)) }
            set { self.underlying[list: 5] = newValue.map { $0.rawValue } }
        }
        /// Further values about who asks. Set by the server.
        package var extra: [String: CertificatesV1.ExtraValue] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
        /// The signer, such as kubernetes.io/kube-apiserver-client.
        package var signerName: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many seconds the certificate shall be valid; at least 600. The signer may choose otherwise.
        package var expirationSeconds: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// Whether a request is approved, and the certificate.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequestStatus
    package struct CertificateSigningRequestStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1068) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [CertificatesV1.CertificateSigningRequestCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The certificate and those above it as PEM blocks, in base64. Set by the signer.
        package var certificate: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Further values about a user under one key.
    ///
    /// k8s.io.api.certificates.v1.ExtraValue
    package struct ExtraValue: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1069) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var items: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

}
