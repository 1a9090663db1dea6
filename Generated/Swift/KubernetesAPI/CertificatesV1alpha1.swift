// Made by protoc-gen-martlet from kubernetes/certificates/v1alpha1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.certificates.v1alpha1.
package enum CertificatesV1alpha1 {}

extension CertificatesV1alpha1 {
    /// k8s.io.api.certificates.v1alpha1.ClusterTrustBundle
    package struct ClusterTrustBundle: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1013) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var spec: CertificatesV1alpha1.ClusterTrustBundleSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.certificates.v1alpha1.ClusterTrustBundleList
    package struct ClusterTrustBundleList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1014) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var items: [CertificatesV1alpha1.ClusterTrustBundle] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.certificates.v1alpha1.ClusterTrustBundleSpec
    package struct ClusterTrustBundleSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1015) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var signerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var trustBundle: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
