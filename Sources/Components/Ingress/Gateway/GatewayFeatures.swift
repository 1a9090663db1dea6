/// The features that a GatewayClass lists in its status. The conformance suite chooses its tests by them.
enum GatewayFeatures {
    /// Returns the names in alphabetical order, as the API requires.
    static func names(with supply: GatewayAddressSupply) -> [String] {
        let kinds = GatewayKind.allCases.filter { $0 != .gatewayClass }.map(\.rawValue)
        let gateway = Self.gateway + (supply == .pool ? ["StaticAddresses"] : [])
        let prefixed = gateway.map { "Gateway\($0)" } + Self.httpRoute.map { "HTTPRoute\($0)" }
        return (kinds + prefixed + ["GRPCRouteNamedRouteRule"]).sorted()
    }

    private static let gateway = [
        "AddressEmpty", "FrontendClientCertificateValidation", "HTTPListenerIsolation", "InfrastructurePropagation",
        "Port8080",
    ]

    private static let httpRoute = [
        "303RedirectStatusCode", "307RedirectStatusCode", "308RedirectStatusCode", "BackendProtocolH2C",
        "BackendProtocolWebSocket", "BackendRequestHeaderModification", "BackendTimeout", "CORS",
        "DestinationPortMatching", "HostRewrite", "MethodMatching", "NamedRouteRule", "ParentRefPort", "PathRedirect",
        "PathRewrite", "PortRedirect", "QueryParamMatching", "RequestMirror", "RequestMultipleMirrors",
        "RequestPercentageMirror", "RequestTimeout", "ResponseHeaderModification", "SchemeRedirect",
    ]
}
