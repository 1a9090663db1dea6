import Transport

/// Calls that fail, by status.
enum StatusCases {
    static let maps = "/api/v1/namespaces/default/configmaps"
    static let pods = "/api/v1/namespaces/default/pods"
    static let types = "application/json, application/yaml, application/vnd.kubernetes.protobuf"
    static let label =
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must "
        + "start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is "
        + "'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"

    static let all =
        Self.badRequests + Self.access + Self.absent + Self.media + Self.conflicts + Self.invalid
        + Self.server

    static let badRequests: [StatusCase] = [
        StatusCase(
            "body cut off",
            400,
            "BadRequest",
            "POST",
            Self.maps,
            body: #"{"metadata":"#,
            "the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse "
                + #"error: unexpected end of JSON input ({"metadata":)"#
        ),
        StatusCase(
            "no body",
            400,
            "BadRequest",
            "POST",
            Self.maps,
            body: "",
            "the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse "
                + "error: unexpected end of JSON input (<empty>)"
        ),
        StatusCase(
            "wrong type",
            400,
            "BadRequest",
            "POST",
            Self.maps,
            body: #"{"metadata":{"name":1}}"#,
            #"ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go "#
                + "struct field ObjectMeta.metadata.name of type string"
        ),
        StatusCase(
            "unknown field",
            400,
            "BadRequest",
            "POST",
            Self.maps + "?fieldValidation=Strict",
            body: #"{"metadata":{"name":"x"},"datum":{}}"#,
            #"ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "datum""#
        ),
        StatusCase(
            "other name",
            400,
            "BadRequest",
            "PUT",
            Self.maps + "/a",
            body: #"{"metadata":{"name":"b"}}"#,
            "the name of the object (b) does not match the name on the URL (a)"
        ),
        StatusCase(
            "other namespace",
            400,
            "BadRequest",
            "POST",
            Self.maps,
            body: #"{"metadata":{"name":"b","namespace":"c"}}"#,
            "the namespace of the provided object does not match the namespace sent on the request"
        ),
        StatusCase(
            "unknown field selector",
            400,
            "BadRequest",
            "GET",
            Self.pods + "?fieldSelector=spec.nope%3D1",
            "field label not supported: spec.nope"
        ),
        StatusCase(
            "groups without a user",
            400,
            "BadRequest",
            "GET",
            Self.maps,
            headers: ["impersonate-group": "g"],
            #"requested &user.DefaultInfo{Name:"", UID:"", Groups:[]string{"g"}, Extra:map[string][]string(nil)} "#
                + "without impersonating a user name"
        ),
        StatusCase(
            "eviction of another",
            400,
            "BadRequest",
            "POST",
            Self.pods + "/p/eviction",
            body: #"{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"q"}}"#,
            "name in URL does not match name in Eviction object"
        ),
    ]

    static let access: [StatusCase] = [
        StatusCase("stranger", 401, "Unauthorized", "GET", Self.maps, as: .nobody, "Unauthorized"),
        StatusCase(
            "made up token",
            401,
            "Unauthorized",
            "GET",
            "/version",
            as: .nobody,
            headers: ["authorization": "Bearer made.up.token"],
            "Unauthorized"
        ),
        StatusCase(
            "list of the core",
            403,
            "Forbidden",
            "GET",
            Self.pods,
            as: .jane,
            #"pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default""#,
            details: #"{"kind":"pods"}"#
        ),
        StatusCase(
            "one of a group",
            403,
            "Forbidden",
            "DELETE",
            "/apis/apps/v1/namespaces/default/deployments/d",
            as: .jane,
            #"deployments.apps "d" is forbidden: User "jane" cannot delete resource "deployments" in API group "#
                + #""apps" in the namespace "default""#,
            details: #"{"name":"d","group":"apps","kind":"deployments"}"#
        ),
        StatusCase(
            "subresource at the cluster scope",
            403,
            "Forbidden",
            "PUT",
            "/api/v1/nodes/n/status",
            body: "{}",
            as: .jane,
            #"nodes "n" is forbidden: User "jane" cannot update resource "nodes/status" in API group "" at the "#
                + "cluster scope",
            details: #"{"name":"n","kind":"nodes"}"#
        ),
        StatusCase(
            "path",
            403,
            "Forbidden",
            "GET",
            "/metrics",
            as: .jane,
            #"forbidden: User "jane" cannot get path "/metrics""#,
            details: "{}"
        ),
        StatusCase(
            "kept namespace",
            403,
            "Forbidden",
            "DELETE",
            "/api/v1/namespaces/kube-system",
            #"namespaces "kube-system" is forbidden: this namespace may not be deleted"#,
            details: #"{"name":"kube-system","kind":"namespaces"}"#
        ),
        StatusCase(
            "kept priority class",
            403,
            "Forbidden",
            "DELETE",
            "/apis/scheduling.k8s.io/v1/priorityclasses/system-node-critical",
            #"priorityclasses.scheduling.k8s.io "system-node-critical" is forbidden: this is a system priority class "#
                + "and cannot be deleted",
            details: #"{"name":"system-node-critical","group":"scheduling.k8s.io","kind":"priorityclasses"}"#
        ),
        StatusCase(
            "namespace that goes",
            403,
            "Forbidden",
            "POST",
            "/api/v1/namespaces/going/configmaps",
            body: #"{"metadata":{"name":"x"}}"#,
            #"configmaps "x" is forbidden: unable to create new content in namespace going because it is being "#
                + "terminated",
            details: #"{"name":"x","kind":"configmaps","causes":[{"reason":"NamespaceTerminating","message":"#
                + #""namespace going is being terminated","field":"metadata.namespace"}]}"#
        ),
        StatusCase(
            "quota",
            403,
            "Forbidden",
            "POST",
            "/api/v1/namespaces/full/configmaps",
            body: #"{"metadata":{"name":"x"}}"#,
            #"configmaps "x" is forbidden: exceeded quota: q, requested: count/configmaps=1, used: "#
                + "count/configmaps=0, limited: count/configmaps=0",
            details: #"{"name":"x","kind":"configmaps"}"#
        ),
    ]

    static let absent: [StatusCase] = [
        StatusCase(
            "object",
            404,
            "NotFound",
            "GET",
            Self.maps + "/none",
            #"configmaps "none" not found"#,
            details: #"{"name":"none","kind":"configmaps"}"#
        ),
        StatusCase(
            "object of a group",
            404,
            "NotFound",
            "PUT",
            "/apis/apps/v1/namespaces/default/daemonsets/none",
            body: #"{"metadata":{"name":"none"},"spec":{"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":"#
                + #"{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}"#,
            #"daemonsets.apps "none" not found"#,
            details: #"{"name":"none","group":"apps","kind":"daemonsets"}"#
        ),
        StatusCase(
            "namespace",
            404,
            "NotFound",
            "POST",
            "/api/v1/namespaces/none/configmaps",
            body: #"{"metadata":{"name":"x"}}"#,
            #"namespaces "none" not found"#,
            details: #"{"name":"none","kind":"namespaces"}"#
        ),
        StatusCase(
            "resource",
            404,
            "NotFound",
            "GET",
            "/api/v1/nonsense",
            "the server could not find the requested resource",
            details: "{}"
        ),
        StatusCase(
            "method",
            405,
            "MethodNotAllowed",
            "PUT",
            Self.maps,
            body: "{}",
            "the server does not allow this method on the requested resource",
            details: "{}"
        ),
        StatusCase(
            "method of a subresource",
            405,
            "MethodNotAllowed",
            "DELETE",
            Self.pods + "/p/status",
            "the server does not allow this method on the requested resource",
            details: "{}"
        ),
    ]
}
