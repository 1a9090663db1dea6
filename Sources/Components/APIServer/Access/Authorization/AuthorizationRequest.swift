internal import KubernetesAPI

/// The attributes that authorization decides on: the user and the action.
struct AuthorizationRequest: Hashable, Sendable {
    var user: User
    var verb: String
    /// True if the request is for an API resource, false if it is for a non-resource URL.
    var isResourceRequest = true
    var group = ""
    var version = ""
    var resource = ""
    var subresource = ""
    var namespace = ""
    var name = ""
    var path = ""
    /// The field and label selectors of a collection request. They only narrow it: unparsable requirements are dropped,
    /// so a broader request than intended must be authorized.
    var fields: [FieldSelector.Requirement] = []
    var labels: [LabelRequirement] = []

    init(user: User, verb: String) {
        self.user = user
        self.verb = verb
    }

    init(_ request: ServerRequest) {
        let info = request.info
        self.init(user: request.user, verb: info.verb)
        self.isResourceRequest = info.isResourceRequest
        self.group = info.group
        self.version = info.version
        self.resource = info.resource
        self.subresource = info.subresource
        self.namespace = info.namespace
        self.name = info.name
        self.path = info.path
        if info.takesSelectors { self.readSelectors(request.query, verb: info.verb) }
    }

    /// The resource as rules name it: "pods/log".
    var fullResource: String { self.subresource.isEmpty ? self.resource : "\(self.resource)/\(self.subresource)" }

    /// True if the field selector requires this value in the field.
    func requires(_ field: String, _ value: String) -> Bool {
        self.fields.contains { $0.isEqual && $0.field == field && $0.value == value }
    }

    private mutating func readSelectors(_ query: QueryParameters, verb: String) {
        let fields = try? query["fieldSelector"].map { try FieldSelector.requirements(of: $0) } ?? []
        let labels = try? query["labelSelector"].map { try LabelSelector($0).requirements } ?? []
        self.fields = fields ?? []
        self.labels = labels ?? []
        // A list or watch that selects one name matches rules for that name. A deletecollection does not.
        guard verb != "deletecollection", fields != nil, labels != nil,
            let name = self.fields.first(where: { $0.isEqual && $0.field == "metadata.name" })?.value,
            NameRules.pathSegment(name).isEmpty
        else { return }
        self.name = name
    }
}
