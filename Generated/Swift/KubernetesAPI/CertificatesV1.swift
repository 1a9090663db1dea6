// Made by protoc-gen-martlet from kubernetes/certificates/v1.proto. Do not edit.

/// The types of `k8s.io.api.certificates.v1`.
public enum CertificatesV1 {}

extension CertificatesV1 {
    /// The values of `CertificateSigningRequestCondition.type`.
    public struct RequestConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Approved`.
        @inlinable public static var approved: Self { Self(rawValue: "Approved") }
        /// The value `Denied`.
        @inlinable public static var denied: Self { Self(rawValue: "Denied") }
        /// The value `Failed`.
        @inlinable public static var failed: Self { Self(rawValue: "Failed") }
    }

    /// The values of `CertificateSigningRequestSpec.usages`.
    public struct KeyUsage: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `signing`.
        @inlinable public static var signing: Self { Self(rawValue: "signing") }
        /// The value `digital signature`.
        @inlinable public static var digitalSignature: Self { Self(rawValue: "digital signature") }
        /// The value `content commitment`.
        @inlinable public static var contentCommitment: Self { Self(rawValue: "content commitment") }
        /// The value `key encipherment`.
        @inlinable public static var keyEncipherment: Self { Self(rawValue: "key encipherment") }
        /// The value `key agreement`.
        @inlinable public static var keyAgreement: Self { Self(rawValue: "key agreement") }
        /// The value `data encipherment`.
        @inlinable public static var dataEncipherment: Self { Self(rawValue: "data encipherment") }
        /// The value `cert sign`.
        @inlinable public static var certSign: Self { Self(rawValue: "cert sign") }
        /// The value `crl sign`.
        @inlinable public static var crlSign: Self { Self(rawValue: "crl sign") }
        /// The value `encipher only`.
        @inlinable public static var encipherOnly: Self { Self(rawValue: "encipher only") }
        /// The value `decipher only`.
        @inlinable public static var decipherOnly: Self { Self(rawValue: "decipher only") }
        /// The value `any`.
        @inlinable public static var any: Self { Self(rawValue: "any") }
        /// The value `server auth`.
        @inlinable public static var serverAuth: Self { Self(rawValue: "server auth") }
        /// The value `client auth`.
        @inlinable public static var clientAuth: Self { Self(rawValue: "client auth") }
        /// The value `code signing`.
        @inlinable public static var codeSigning: Self { Self(rawValue: "code signing") }
        /// The value `email protection`.
        @inlinable public static var emailProtection: Self { Self(rawValue: "email protection") }
        /// The value `s/mime`.
        @inlinable public static var smime: Self { Self(rawValue: "s/mime") }
        /// The value `ipsec end system`.
        @inlinable public static var ipsecEndSystem: Self { Self(rawValue: "ipsec end system") }
        /// The value `ipsec tunnel`.
        @inlinable public static var ipsecTunnel: Self { Self(rawValue: "ipsec tunnel") }
        /// The value `ipsec user`.
        @inlinable public static var ipsecUser: Self { Self(rawValue: "ipsec user") }
        /// The value `timestamping`.
        @inlinable public static var timestamping: Self { Self(rawValue: "timestamping") }
        /// The value `ocsp signing`.
        @inlinable public static var ocspSigning: Self { Self(rawValue: "ocsp signing") }
        /// The value `microsoft sgc`.
        @inlinable public static var microsoftSgc: Self { Self(rawValue: "microsoft sgc") }
        /// The value `netscape sgc`.
        @inlinable public static var netscapeSgc: Self { Self(rawValue: "netscape sgc") }
    }

    /// Asks for a certificate. It is issued once the request is approved.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequest
    public struct CertificateSigningRequest: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 514) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CertificatesV1.CertificateSigningRequestSpec = .init(),
            status: CertificatesV1.CertificateSigningRequestStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What certificate is wanted, and by whom.
        public var spec: CertificatesV1.CertificateSigningRequestSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the request is approved, and the certificate.
        public var status: CertificatesV1.CertificateSigningRequestStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An observation about a request.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequestCondition
    public struct CertificateSigningRequestCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 515) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CertificatesV1.RequestConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            reason: String = "",
            message: String = "",
            lastUpdateTime: MetaV1.Time = .init(),
            lastTransitionTime: MetaV1.Time = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.reason = reason
            self.message = message
            self.lastUpdateTime = lastUpdateTime
            self.lastTransitionTime = lastTransitionTime
        }
        /// Approved, Denied or Failed.
        public var type: CertificatesV1.RequestConditionType {
            get { CertificatesV1.RequestConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When the condition was last written.
        public var lastUpdateTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// True, False or Unknown. For Approved and Denied only True.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[6]) }
            set { self.underlying[6] = newValue.rawValue }
        }
    }

    /// A list of CertificateSigningRequest objects.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequestList
    package struct CertificateSigningRequestList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 516) }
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
    public struct CertificateSigningRequestSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 517) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            request: [UInt8] = [],
            signerName: String = "",
            expirationSeconds: Int32? = nil,
            usages: [CertificatesV1.KeyUsage] = [],
            username: String = "",
            uid: String = "",
            groups: [String] = [],
            extra: [String: CertificatesV1.ExtraValue] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.request = request
            self.signerName = signerName
            self.expirationSeconds = expirationSeconds
            self.usages = usages
            self.username = username
            self.uid = uid
            self.groups = groups
            self.extra = extra
        }
        /// The request, a PEM block of PKCS #10, in base64.
        public var request: [UInt8] {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of who asks. Set by the server.
        public var username: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The identifier of who asks. Set by the server.
        public var uid: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The groups of who asks. Set by the server.
        public var groups: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// What the key may be used for, such as digital signature or client auth.
        public var usages: [CertificatesV1.KeyUsage] {
            get { self.underlying[list: 5].map(CertificatesV1.KeyUsage.init(rawValue:)) }
            set { self.underlying[list: 5] = newValue.map { $0.rawValue } }
        }
        /// Further values about who asks. Set by the server.
        public var extra: [String: CertificatesV1.ExtraValue] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
        /// The signer, such as kubernetes.io/kube-apiserver-client.
        public var signerName: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many seconds the certificate shall be valid; at least 600. The signer may choose otherwise.
        public var expirationSeconds: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// Whether a request is approved, and the certificate.
    ///
    /// k8s.io.api.certificates.v1.CertificateSigningRequestStatus
    public struct CertificateSigningRequestStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 518) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [CertificatesV1.CertificateSigningRequestCondition] = [],
            certificate: [UInt8] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
            self.certificate = certificate
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [CertificatesV1.CertificateSigningRequestCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The certificate and those above it as PEM blocks, in base64. Set by the signer.
        public var certificate: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A set of X.509 trust anchors that every service account may read, and that pods mount by a projected volume.
    ///
    /// k8s.io.api.certificates.v1.ClusterTrustBundle
    public struct ClusterTrustBundle: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 519) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CertificatesV1.ClusterTrustBundleSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The trust anchors, and their signer.
        public var spec: CertificatesV1.ClusterTrustBundleSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ClusterTrustBundle objects.
    ///
    /// k8s.io.api.certificates.v1.ClusterTrustBundleList
    package struct ClusterTrustBundleList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 520) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CertificatesV1.ClusterTrustBundle] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The trust anchors of a bundle, and their signer.
    ///
    /// k8s.io.api.certificates.v1.ClusterTrustBundleSpec
    public struct ClusterTrustBundleSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 521) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            signerName: String = "",
            trustBundle: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.signerName = signerName
            self.trustBundle = trustBundle
        }
        /// The signer, if any. Writing the bundle then takes the verb attest on it, and the bundle's name begins with
        /// the signer's, colons in place of slashes. It cannot be changed.
        public var signerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Certificates of authorities in PEM, each once and without headers.
        public var trustBundle: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Further values about a user under one key.
    ///
    /// k8s.io.api.certificates.v1.ExtraValue
    public struct ExtraValue: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 522) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            items: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.items = items
        }
        /// The values.
        public var items: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A kubelet's request for a certificate for one of its pods, which has a podCertificate source in a projected
    /// volume.
    ///
    /// k8s.io.api.certificates.v1.PodCertificateRequest
    public struct PodCertificateRequest: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 523) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CertificatesV1.PodCertificateRequestSpec = .init(),
            status: CertificatesV1.PodCertificateRequestStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pod, its key and the signer. It cannot be changed.
        public var spec: CertificatesV1.PodCertificateRequestSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The signer's answer.
        public var status: CertificatesV1.PodCertificateRequestStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of PodCertificateRequest objects.
    ///
    /// k8s.io.api.certificates.v1.PodCertificateRequestList
    package struct PodCertificateRequestList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 524) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CertificatesV1.PodCertificateRequest] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The pod for which a certificate is wanted, its key, and the signer.
    ///
    /// k8s.io.api.certificates.v1.PodCertificateRequestSpec
    public struct PodCertificateRequestSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 525) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            signerName: String = "",
            podName: String = "",
            podUID: String = "",
            serviceAccountName: String = "",
            serviceAccountUID: String = "",
            nodeName: String = "",
            nodeUID: String = "",
            maxExpirationSeconds: Int32? = nil,
            stubPKCS10Request: [UInt8] = [],
            unverifiedUserAnnotations: [String: String] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.signerName = signerName
            self.podName = podName
            self.podUID = podUID
            self.serviceAccountName = serviceAccountName
            self.serviceAccountUID = serviceAccountUID
            self.nodeName = nodeName
            self.nodeUID = nodeUID
            self.maxExpirationSeconds = maxExpirationSeconds
            self.stubPKCS10Request = stubPKCS10Request
            self.unverifiedUserAnnotations = unverifiedUserAnnotations
        }
        /// The signer that shall answer, such as example.com/signer.
        public var signerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the pod, which is in the request's namespace.
        public var podName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The UID of the pod.
        public var podUID: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The name of the pod's service account.
        public var serviceAccountName: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The UID of the pod's service account.
        public var serviceAccountUID: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The name of the pod's node.
        public var nodeName: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The UID of the pod's node.
        public var nodeUID: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The longest validity that the certificate may have, from one hour to 91 days. It is one day when not set.
        public var maxExpirationSeconds: Int32? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The userAnnotations of the volume's source. Their author is the pod's, and nobody has checked them.
        public var unverifiedUserAnnotations: [String: String] {
            get { self.underlying[map: 11] }
            set { self.underlying[map: 11] = newValue }
        }
        /// A PKCS #10 request in DER, signed with the pod's key. Only its public key counts.
        public var stubPKCS10Request: [UInt8] {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
    }

    /// A signer's answer. It cannot be changed once it is given.
    ///
    /// k8s.io.api.certificates.v1.PodCertificateRequestStatus
    public struct PodCertificateRequestStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 526) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [MetaV1.Condition] = [],
            certificateChain: String = "",
            notBefore: MetaV1.Time? = nil,
            beginRefreshAt: MetaV1.Time? = nil,
            notAfter: MetaV1.Time? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
            self.certificateChain = certificateChain
            self.notBefore = notBefore
            self.beginRefreshAt = beginRefreshAt
            self.notAfter = notAfter
        }
        /// One of Issued, Denied and Failed, once the signer has answered.
        public var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The pod's certificate and those above it, as PEM blocks.
        public var certificateChain: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// When the certificate becomes valid.
        public var notBefore: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// When the kubelet shall begin to ask for the next certificate.
        public var beginRefreshAt: MetaV1.Time? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// When the certificate expires.
        public var notAfter: MetaV1.Time? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

}
