// Made by protoc-gen-martlet from kubernetes/authentication/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.authentication.v1.
package enum AuthenticationV1 {}

extension AuthenticationV1 {
    /// Names the object that a token is bound to.
    ///
    /// k8s.io.api.authentication.v1.BoundObjectReference
    package struct BoundObjectReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 616) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's kind: Pod, Secret or Node.
        package var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's group and version.
        package var apiVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The object's identifier.
        package var uid: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// Further values about a user under one key.
    ///
    /// k8s.io.api.authentication.v1.ExtraValue
    package struct ExtraValue: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 617) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var items: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Asks the server who one is.
    ///
    /// k8s.io.api.authentication.v1.SelfSubjectReview
    package struct SelfSubjectReview: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 618) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The answer.
        package var status: AuthenticationV1.SelfSubjectReviewStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Who one is.
    ///
    /// k8s.io.api.authentication.v1.SelfSubjectReviewStatus
    package struct SelfSubjectReviewStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 619) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The user.
        package var userInfo: AuthenticationV1.UserInfo {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Asks for a token of a ServiceAccount. Created as the subresource token of the account.
    ///
    /// k8s.io.api.authentication.v1.TokenRequest
    package struct TokenRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 620) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the token shall be for.
        package var spec: AuthenticationV1.TokenRequestSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The token.
        package var status: AuthenticationV1.TokenRequestStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// What a token shall be for.
    ///
    /// k8s.io.api.authentication.v1.TokenRequestSpec
    package struct TokenRequestSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 621) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Who the token is for. The API server when empty.
        package var audiences: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// An object. The token ends to be valid when it is deleted.
        package var boundObjectRef: AuthenticationV1.BoundObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// How many seconds the token shall be valid. The server may choose otherwise. 3600 by default; at least 600.
        package var expirationSeconds: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A token.
    ///
    /// k8s.io.api.authentication.v1.TokenRequestStatus
    package struct TokenRequestStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 622) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The token itself.
        package var token: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When the token ends to be valid.
        package var expirationTimestamp: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Asks the server who a token belongs to.
    ///
    /// k8s.io.api.authentication.v1.TokenReview
    package struct TokenReview: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 623) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The token.
        package var spec: AuthenticationV1.TokenReviewSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The answer.
        package var status: AuthenticationV1.TokenReviewStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A token to look at.
    ///
    /// k8s.io.api.authentication.v1.TokenReviewSpec
    package struct TokenReviewSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 624) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The token itself.
        package var token: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Who the token should be for. The API server when empty.
        package var audiences: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Who a token belongs to.
    ///
    /// k8s.io.api.authentication.v1.TokenReviewStatus
    package struct TokenReviewStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 625) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether the token belongs to a known user.
        package var authenticated: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The user.
        package var user: AuthenticationV1.UserInfo {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Why the token could not be looked at.
        package var error: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Those of the audiences asked for that the token is for.
        package var audiences: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// A user.
    ///
    /// k8s.io.api.authentication.v1.UserInfo
    package struct UserInfo: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 626) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The user's name.
        package var username: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// An identifier of the user that is not given twice.
        package var uid: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The groups that the user is a member of.
        package var groups: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Further values that the authenticator tells about the user.
        package var extra: [String: AuthenticationV1.ExtraValue] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
    }

}
