// Made by protoc-gen-martlet from kubernetes/apiregistration/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.
@usableFromInline package enum APIRegistrationV1 {}

extension APIRegistrationV1 {
    /// The values of `APIServiceCondition.type`.
    @usableFromInline package struct APIServiceConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var available: Self { Self(rawValue: "Available") }
    }

    /// A version of an API group that another server offers.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIService
    package struct APIService: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 698) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The group, the version and the server.
        package var spec: APIRegistrationV1.APIServiceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the server can be reached.
        package var status: APIRegistrationV1.APIServiceStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a APIService.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceCondition
    package struct APIServiceCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 699) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: APIRegistrationV1.APIServiceConditionType {
            get { APIRegistrationV1.APIServiceConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of APIService objects.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceList
    package struct APIServiceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 700) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [APIRegistrationV1.APIService] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A version of an API group, and its server.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceSpec
    package struct APIServiceSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 701) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Service of the server. Not set for groups that this server offers itself.
        package var service: APIRegistrationV1.ServiceReference? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The group.
        package var group: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The version.
        package var version: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether the server's certificate is not verified. false by default.
        package var insecureSkipTLSVerify: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The authorities whose certificates count, as PEM blocks in base64. The system's own when not set.
        package var caBundle: [UInt8] {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Where the group stands among the others: the higher, the further ahead. 1 to 20000.
        package var groupPriorityMinimum: Int32 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Where the version stands within its group: the higher, the further ahead. 1 to 1000.
        package var versionPriority: Int32 {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// Whether a server can be reached.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceStatus
    package struct APIServiceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 702) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [APIRegistrationV1.APIServiceCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Names a Service.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.ServiceReference
    package struct ServiceReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 703) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Service's namespace.
        package var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The Service's name.
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The port; 443 by default.
        package var port: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

}
