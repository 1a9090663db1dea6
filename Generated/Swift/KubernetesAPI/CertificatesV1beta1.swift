// Made by protoc-gen-martlet from kubernetes/certificates/v1beta1.proto. Do not edit.

/// The types of `k8s.io.api.certificates.v1beta1`.
public enum CertificatesV1beta1 {}

extension CertificatesV1beta1 {
    /// A set of X.509 trust anchors that every service account may read, and that pods mount by a projected volume.
    ///
    /// k8s.io.api.certificates.v1beta1.ClusterTrustBundle
    public struct ClusterTrustBundle: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 527) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CertificatesV1beta1.ClusterTrustBundleSpec = .init()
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
        public var spec: CertificatesV1beta1.ClusterTrustBundleSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of ClusterTrustBundle objects.
    ///
    /// k8s.io.api.certificates.v1beta1.ClusterTrustBundleList
    package struct ClusterTrustBundleList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 528) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CertificatesV1beta1.ClusterTrustBundle] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The trust anchors of a bundle, and their signer.
    ///
    /// k8s.io.api.certificates.v1beta1.ClusterTrustBundleSpec
    public struct ClusterTrustBundleSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 529) }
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

}
