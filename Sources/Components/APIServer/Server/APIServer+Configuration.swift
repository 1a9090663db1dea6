package import Core
package import Identity
package import KubernetesAPI
package import Transport

extension APIServer {
    /// The client certificate that identifies this server as a front proxy to aggregated API servers.
    package struct ProxyIdentity: Hashable, Sendable {
        let certificate: RenewableCertificate

        /// Creates an identity from a certificate that is renewed while the server runs.
        package init(_ certificate: RenewableCertificate) {
            self.certificate = certificate
        }

        /// Creates an identity from a certificate chain, leaf first, and its key, both as PEM.
        package init(certificatePEM: String, privateKeyPEM: String) {
            self.init(RenewableCertificate(chainPEM: certificatePEM, privateKeyPEM: privateKeyPEM))
        }
    }

    /// The paths of the files that are reloaded when they change. The configuration holds their initial contents.
    package struct Files: Hashable, Sendable {
        /// The client CA bundle (PEM), which replaces `tls.clientCAPEM`.
        package var clientAuthority: String?
        /// The front proxy's CA bundle (PEM), which replaces `proxyAuthentication.caPEM`.
        package var proxyAuthority: String?
        /// The AuthenticationConfiguration file, which replaces `openIDIssuers`.
        package var authentication: String?
        /// The AuthorizationConfiguration file, which replaces `authorizationModes` and `authorizationWebhooks`.
        package var authorization: String?
    }

    /// The API server's configuration: listen addresses, trust, and the things it issues and allocates.
    package struct Configuration: Sendable {
        private static let defaultLimits: HTTPLimits = {
            var limits = HTTPLimits()
            // This is kube-apiserver's default for `--http2-max-streams-per-connection`.
            limits.concurrentStreamsMax = 100
            return limits
        }()

        /// Listen addresses; by default port 6443 on all addresses.
        package var addresses: [HTTPEndpoint] = [.tcp(host: "0.0.0.0", port: 6443)]
        /// The server's certificate and the client CA bundle.
        package var tls: TLSServerConfiguration
        /// The files from which parts of this configuration are reloaded.
        package var files = Files()
        /// The HTTP limits that apply to clients.
        package var limits = Self.defaultLimits
        /// The key that signs and verifies service account tokens; nil turns them off.
        package var serviceAccountKey: ServiceAccountKey?
        /// Issuers (`iss`) of service account tokens: new tokens carry the first, and all are accepted. They are also
        /// the default audiences.
        package var serviceAccountIssuers = ["https://kubernetes.default.svc.cluster.local"]
        /// The advertised JWKS URI for verifying service account tokens; nil: at the issuer.
        package var serviceAccountKeysURL: String?
        /// The ranges of cluster IPs, as one CIDR per IP family; the first is the default family's.
        package var serviceCIDRs = ["10.96.0.0/12"]
        /// The node port range.
        package var serviceNodePorts = 30_000...32_767
        /// The address that the server publishes as an endpoint of the Service `kubernetes`; nil publishes none.
        package var advertiseAddress: String?
        /// The name of the server's node, for its lease. An address does not tell it behind NAT.
        package var nodeName: String?
        /// The TLS client configuration for connections to kubelets, as for logs.
        package var kubeletClient: TLSClientConfiguration?
        /// Authorization modes, by Kubernetes' names, in the order in which they are consulted.
        package var authorizationModes = ["Node", "RBAC"]
        /// The authorization webhooks, one for each `Webhook` entry in `authorizationModes`.
        package var authorizationWebhooks: [AuthorizationWebhook] = []
        /// The kubeconfig of the token authentication webhook.
        package var tokenWebhook: String?
        /// The bearer tokens of the static token file.
        package var staticTokens: StaticTokens?
        /// True if joining machines may authenticate with bootstrap tokens, which are Secrets in `kube-system`.
        package var takesBootstrapTokens = false
        /// The OpenID Connect providers whose tokens are accepted.
        package var openIDIssuers: [OpenIDIssuer] = []
        /// The front proxy that is trusted to identify users.
        package var proxyAuthentication: ProxyAuthentication?
        /// The proxy client certificate presented to aggregated API servers; nil: none.
        package var proxyIdentity: ProxyIdentity?
        /// True if aggregated API servers are reached at their endpoints rather than their cluster IP.
        package var routesToEndpoints = false
        /// Accepted token audiences; empty: the service account issuers.
        package var audiences: [String] = []
        /// Paths that allow anonymous requests; nil: all paths.
        package var anonymousPaths: Set<String>? = ["/healthz", "/livez", "/readyz", "/version", "/version/"]
        /// The admission plugins to enable in addition to the default ones, by their Kubernetes names.
        package var enabledAdmissionPlugins: Set<String> = []
        /// Admission plugins that do not run.
        package var disabledAdmissionPlugins: Set<String> = []
        /// Configuration of the admission plugins.
        package var admission = AdmissionConfiguration()
        /// The path of the EncryptionConfiguration file; nil turns encryption at rest off.
        package var encryptionProviderConfig: String?
        /// Request timeout; watches and streams are exempt.
        package var requestTimeout = Duration.seconds(60)
        /// The limit of concurrent reads. Added to the limit of writes, it gives the seats that priority levels share.
        package var requestsInflightMax = 400
        /// The limit of concurrent writes.
        package var mutatingRequestsInflightMax = 200
        /// Shutdown delay: the server keeps serving this long after being told to stop, with `/readyz` failing.
        package var shutdownDelay = Duration.zero
        /// Audit logging settings; nil: no audit log.
        package var audit: AuditConfiguration?
        /// True if the scheduler and controllers run on this node.
        package var runsControlLoops = false
        /// True if other API servers may serve the same store.
        package var sharesStore = true
        /// Says whether this server should stay out of the Service `kubernetes` now, provided that others are in it.
        package var shouldWithdraw: @Sendable () -> Bool = { false }
        /// Returns the components that run on this node, each with its name and its health failure, if any.
        package var componentHealth: @Sendable () -> [(name: String, failure: String?)] = { [] }
        /// Returns the loops that run on this node; none if nobody watches them.
        package var loopHealth: @Sendable () -> [LoopHealth] = { [] }
        /// Interval at which the server's bootstrap objects are reconciled with the store.
        package var ownObjectsInterval = Duration.seconds(10)
        /// Feature gates enabled beyond the defaults of Kubernetes 1.37.
        package var features = FeatureGates()
        /// The limits on the history of objects; by default none is kept.
        package var history = HistoryRetention(duration: .zero)
        /// True if the CPU and memory use of the last hour is recorded.
        package var recordsUsageCharts = false
        /// The handler of all requests below `APIServer.dashboardPath`. It gets them unauthenticated.
        package var dashboard: (any HTTPHandler)?
        /// The wall clock.
        package var clock: any WallClock = SystemWallClock()

        /// The issuer (`iss`) of new service account tokens.
        var serviceAccountIssuer: String { self.serviceAccountIssuers.first ?? "" }
        /// The implicit audiences of tokens that name none.
        var ownAudiences: [String] { self.audiences.isEmpty ? self.serviceAccountIssuers : self.audiences }

        /// Creates a configuration with these TLS settings, and defaults for the rest.
        package init(tls: TLSServerConfiguration) {
            self.tls = tls
        }
    }
}
