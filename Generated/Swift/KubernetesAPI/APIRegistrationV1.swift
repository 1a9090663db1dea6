// Made by protoc-gen-martlet from kubernetes/apiregistration/v1.proto. Do not edit.

/// The types of `k8s.io.kube_aggregator.pkg.apis.apiregistration.v1`.
public enum APIRegistrationV1 {}

extension APIRegistrationV1 {
    /// The values of `APIServiceCondition.type`.
    public struct APIServiceConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Available`.
        @inlinable public static var available: Self { Self(rawValue: "Available") }
    }

    /// A version of an API group that another server offers.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIService
    public struct APIService: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 132) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: APIRegistrationV1.APIServiceSpec = .init(),
            status: APIRegistrationV1.APIServiceStatus = .init()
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
        /// The group, the version and the server.
        public var spec: APIRegistrationV1.APIServiceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the server can be reached.
        public var status: APIRegistrationV1.APIServiceStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a APIService.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceCondition
    public struct APIServiceCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 133) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: APIRegistrationV1.APIServiceConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: APIRegistrationV1.APIServiceConditionType {
            get { APIRegistrationV1.APIServiceConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of APIService objects.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceList
    package struct APIServiceList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 134) }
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
    public struct APIServiceSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 135) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            service: APIRegistrationV1.ServiceReference? = nil,
            group: String = "",
            version: String = "",
            insecureSkipTLSVerify: Bool = false,
            caBundle: [UInt8] = [],
            groupPriorityMinimum: Int32 = 0,
            versionPriority: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.service = service
            self.group = group
            self.version = version
            self.insecureSkipTLSVerify = insecureSkipTLSVerify
            self.caBundle = caBundle
            self.groupPriorityMinimum = groupPriorityMinimum
            self.versionPriority = versionPriority
        }
        /// The Service of the server. Not set for groups that this server offers itself.
        public var service: APIRegistrationV1.ServiceReference? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The group.
        public var group: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The version.
        public var version: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether the server's certificate is not verified. false by default.
        public var insecureSkipTLSVerify: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The authorities whose certificates count, as PEM blocks in base64. The system's own when not set.
        public var caBundle: [UInt8] {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Where the group stands among the others: the higher, the further ahead. 1 to 20000.
        public var groupPriorityMinimum: Int32 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Where the version stands within its group: the higher, the further ahead. 1 to 1000.
        public var versionPriority: Int32 {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// Whether a server can be reached.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.APIServiceStatus
    public struct APIServiceStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 136) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [APIRegistrationV1.APIServiceCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [APIRegistrationV1.APIServiceCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Names a Service.
    ///
    /// k8s.io.kube_aggregator.pkg.apis.apiregistration.v1.ServiceReference
    public struct ServiceReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 137) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            namespace: String = "",
            name: String = "",
            port: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.namespace = namespace
            self.name = name
            self.port = port
        }
        /// The Service's namespace.
        public var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The Service's name.
        public var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The port; 443 by default.
        public var port: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

}
