/// The format that a request asks its response to have.
enum APIForm: String, Hashable, Sendable {
    case protobuf = "application/vnd.kubernetes.protobuf"
    case json = "application/json"
    case table = "application/json;as=Table;v=v1;g=meta.k8s.io"
    case discovery = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
}
