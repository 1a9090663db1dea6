// Made by protoc-gen-martlet from kubernetes/authentication/v1.proto. Do not edit.

/// The types of `k8s.io.api.authentication.v1`.
public enum AuthenticationV1 {}

extension AuthenticationV1 {
    /// The values of one attestation.
    ///
    /// k8s.io.api.authentication.v1.AttestationValue
    public struct AttestationValue: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 49) }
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

    /// Names the object that a token is bound to.
    ///
    /// k8s.io.api.authentication.v1.BoundObjectReference
    public struct BoundObjectReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 50) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            kind: String = "",
            apiVersion: String = "",
            name: String = "",
            uid: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.kind = kind
            self.apiVersion = apiVersion
            self.name = name
            self.uid = uid
        }
        /// The object's kind: Pod, Secret or Node.
        public var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's group and version.
        public var apiVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The object's identifier.
        public var uid: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// Further values about a user under one key.
    ///
    /// k8s.io.api.authentication.v1.ExtraValue
    public struct ExtraValue: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 51) }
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

    /// Asks the server who one is.
    ///
    /// k8s.io.api.authentication.v1.SelfSubjectReview
    public struct SelfSubjectReview: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 52) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            status: AuthenticationV1.SelfSubjectReviewStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The answer.
        public var status: AuthenticationV1.SelfSubjectReviewStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Who one is.
    ///
    /// k8s.io.api.authentication.v1.SelfSubjectReviewStatus
    public struct SelfSubjectReviewStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 53) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            userInfo: AuthenticationV1.UserInfo = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.userInfo = userInfo
        }
        /// The user.
        public var userInfo: AuthenticationV1.UserInfo {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Asks for a token of a ServiceAccount. Created as the subresource token of the account.
    ///
    /// k8s.io.api.authentication.v1.TokenRequest
    public struct TokenRequest: APIValue, APIObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 54) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AuthenticationV1.TokenRequestSpec = .init(),
            status: AuthenticationV1.TokenRequestStatus = .init()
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
        /// What the token shall be for.
        public var spec: AuthenticationV1.TokenRequestSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The token.
        public var status: AuthenticationV1.TokenRequestStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// What a token shall be for.
    ///
    /// k8s.io.api.authentication.v1.TokenRequestSpec
    public struct TokenRequestSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 55) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            audiences: [String] = [],
            expirationSeconds: Int64? = nil,
            boundObjectRef: AuthenticationV1.BoundObjectReference? = nil,
            attestations: [String: AuthenticationV1.AttestationValue] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.audiences = audiences
            self.expirationSeconds = expirationSeconds
            self.boundObjectRef = boundObjectRef
            self.attestations = attestations
        }
        /// Who the token is for. The API server when empty.
        public var audiences: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// An object. The token ends to be valid when it is deleted.
        public var boundObjectRef: AuthenticationV1.BoundObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// How many seconds the token shall be valid. The server may choose otherwise. 3600 by default; at least 600.
        public var expirationSeconds: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Further claims that the token shall make, for admission webhooks.
        public var attestations: [String: AuthenticationV1.AttestationValue] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
    }

    /// A token.
    ///
    /// k8s.io.api.authentication.v1.TokenRequestStatus
    public struct TokenRequestStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 56) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            token: String = "",
            expirationTimestamp: MetaV1.Time = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.token = token
            self.expirationTimestamp = expirationTimestamp
        }
        /// The token itself.
        public var token: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When the token ends to be valid.
        public var expirationTimestamp: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Asks the server who a token belongs to.
    ///
    /// k8s.io.api.authentication.v1.TokenReview
    public struct TokenReview: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 57) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: AuthenticationV1.TokenReviewSpec = .init(),
            status: AuthenticationV1.TokenReviewStatus = .init()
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
        /// The token.
        public var spec: AuthenticationV1.TokenReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        public var status: AuthenticationV1.TokenReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A token to look at.
    ///
    /// k8s.io.api.authentication.v1.TokenReviewSpec
    public struct TokenReviewSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 58) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            token: String = "",
            audiences: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.token = token
            self.audiences = audiences
        }
        /// The token itself.
        public var token: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Who the token should be for. The API server when empty.
        public var audiences: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Who a token belongs to.
    ///
    /// k8s.io.api.authentication.v1.TokenReviewStatus
    public struct TokenReviewStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 59) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            authenticated: Bool = false,
            user: AuthenticationV1.UserInfo = .init(),
            audiences: [String] = [],
            error: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.authenticated = authenticated
            self.user = user
            self.audiences = audiences
            self.error = error
        }
        /// Whether the token belongs to a known user.
        public var authenticated: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The user.
        public var user: AuthenticationV1.UserInfo {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Why the token could not be looked at.
        public var error: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Those of the audiences asked for that the token is for.
        public var audiences: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// A user.
    ///
    /// k8s.io.api.authentication.v1.UserInfo
    public struct UserInfo: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 60) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            username: String = "",
            uid: String = "",
            groups: [String] = [],
            extra: [String: AuthenticationV1.ExtraValue] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.username = username
            self.uid = uid
            self.groups = groups
            self.extra = extra
        }
        /// The user's name.
        public var username: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// An identifier of the user that is not given twice.
        public var uid: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The groups that the user is a member of.
        public var groups: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Further values that the authenticator tells about the user.
        public var extra: [String: AuthenticationV1.ExtraValue] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
    }

}
