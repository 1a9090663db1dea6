// Made by protoc-gen-martlet from kubernetes/apidiscovery/v2.proto. Do not edit.

/// The types of `k8s.io.api.apidiscovery.v2`.
@usableFromInline package enum APIDiscoveryV2 {}

extension APIDiscoveryV2 {
    /// The values of `APIVersionDiscovery.freshness`.
    @usableFromInline package struct DiscoveryFreshness: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Current`.
        @inlinable package static var current: Self { Self(rawValue: "Current") }
        /// The value `Stale`.
        @inlinable package static var stale: Self { Self(rawValue: "Stale") }
    }

    /// k8s.io.api.apidiscovery.v2.APIGroupDiscovery
    package struct APIGroupDiscovery: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 100) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var versions: [APIDiscoveryV2.APIVersionDiscovery] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of APIGroupDiscovery objects.
    ///
    /// k8s.io.api.apidiscovery.v2.APIGroupDiscoveryList
    package struct APIGroupDiscoveryList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 101) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [APIDiscoveryV2.APIGroupDiscovery] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.apidiscovery.v2.APIResourceDiscovery
    package struct APIResourceDiscovery: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 102) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var resource: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var responseKind: MetaV1.GroupVersionKind? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var scope: APIExtensionsV1.ResourceScope {
            get { APIExtensionsV1.ResourceScope(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        package var singularResource: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var verbs: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        package var shortNames: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        package var categories: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        package var subresources: [APIDiscoveryV2.APISubresourceDiscovery] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
    }

    /// k8s.io.api.apidiscovery.v2.APISubresourceDiscovery
    package struct APISubresourceDiscovery: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 103) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var subresource: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var responseKind: MetaV1.GroupVersionKind? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        package var acceptedTypes: [MetaV1.GroupVersionKind] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var verbs: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// k8s.io.api.apidiscovery.v2.APIVersionDiscovery
    package struct APIVersionDiscovery: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 104) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var version: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var resources: [APIDiscoveryV2.APIResourceDiscovery] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        package var freshness: APIDiscoveryV2.DiscoveryFreshness {
            get { APIDiscoveryV2.DiscoveryFreshness(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
    }

}
