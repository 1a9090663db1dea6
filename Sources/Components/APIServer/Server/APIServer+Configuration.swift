package import Core
package import Identity
package import KubernetesAPI
package import Transport

extension APIServer {
    /// A client certificate by which other servers know that it is this one that speaks for users.
    package struct ProxyIdentity: Hashable, Sendable {
        let certificate: RenewableCertificate

        /// A certificate that is renewed while the server runs.
        package init(_ certificate: RenewableCertificate) {
            self.certificate = certificate
        }

        /// A certificate, leaf first, with its key; PEM.
        package init(certificatePEM: String, privateKeyPEM: String) {
            self.init(RenewableCertificate(chainPEM: certificatePEM, privateKeyPEM: privateKeyPEM))
        }
    }

    /// Files that are read anew as they change. What they said at the start stands in the configuration.
    package struct Files: Hashable, Sendable {
        /// The authorities of clients, PEM: `tls.clientCAPEM`.
        package var clientAuthority: String?
        /// The authorities of a proxy that names users, PEM: `proxyAuthentication.authorityPEM`.
        package var proxyAuthority: String?
        /// Of kind AuthenticationConfiguration: `openIDIssuers`.
        package var authentication: String?
        /// Of kind AuthorizationConfiguration: `authorizationModes` and `authorizationWebhooks`.
        package var authorization: String?
    }

    /// The API server's configuration: listen addresses, trust, and the things it issues and allocates.
    package struct Configuration: Sendable {
        private static let defaultLimits: HTTPLimits = {
            var limits = HTTPLimits()
            // kube-apiserver's, where `--http2-max-streams-per-connection` says nothing.
            limits.concurrentStreamsMax = 100
            return limits
        }()

        /// Listen addresses; by default port 6443 on all addresses.
        package var addresses: [HTTPEndpoint] = [.tcp(host: "0.0.0.0", port: 6443)]
        /// The server's certificate and the authorities of its clients.
        package var tls: TLSServerConfiguration
        /// The files from which parts of this configuration are reloaded.
        package var files = Files()
        /// The bounds put on clients.
        package var limits = Self.defaultLimits
        /// Signs and verifies the tokens of service accounts; nil: there are none.
        package var serviceAccountKey: ServiceAccountKey?
        /// Issuers (`iss`) of service account tokens: new tokens carry the first, and all are accepted. They are also
        /// the default audiences.
        package var serviceAccountIssuers = ["https://kubernetes.default.svc.cluster.local"]
        /// The advertised JWKS URI for verifying service account tokens; nil: at the issuer.
        package var serviceAccountKeysURL: String?
        /// The addresses that services get, as one CIDR per IP family; the first is the default family's.
        package var serviceCIDRs = ["10.96.0.0/12"]
        /// The numbers that ports of services get on every node.
        package var serviceNodePorts = 30_000...32_767
        /// The address under which the server itself is announced as the service `kubernetes`; nil: not announced.
        package var advertiseAddress: String?
        /// With what the server shows itself to kubelets, for logs.
        package var kubeletClient: TLSClientConfiguration?
        /// Authorization modes, by Kubernetes' names, in the order in which they are consulted.
        package var authorizationModes = ["Node", "RBAC"]
        /// The servers that the mode Webhook asks, one each time that it is there.
        package var authorizationWebhooks: [AuthorizationWebhook] = []
        /// The kubeconfig of a server that knows users by bearer tokens.
        package var tokenWebhook: String?
        /// Tokens that never change.
        package var staticTokens: StaticTokens?
        /// Machines that join may show the tokens of secrets in `kube-system`.
        package var takesBootstrapTokens = false
        /// Identity providers.
        package var openIDIssuers: [OpenIDIssuer] = []
        /// A proxy whose word about users is taken.
        package var proxyAuthentication: ProxyAuthentication?
        /// The proxy client certificate presented to aggregated API servers; nil: none.
        package var proxyIdentity: ProxyIdentity?
        /// True if aggregated API servers are reached at their endpoints rather than their cluster IP.
        package var routesToEndpoints = false
        /// Accepted token audiences; empty: the service account issuers.
        package var audiences: [String] = []
        /// Paths that allow anonymous requests; nil: all paths.
        package var anonymousPaths: Set<String>? = ["/healthz", "/livez", "/readyz", "/version", "/version/"]
        /// Admission plugins that run beside those that run anyway, by Kubernetes' names.
        package var enabledAdmissionPlugins: Set<String> = []
        /// Admission plugins that do not run.
        package var disabledAdmissionPlugins: Set<String> = []
        /// Configuration of the admission plugins.
        package var admission = AdmissionConfiguration()
        /// A file of kind EncryptionConfiguration that says what the store keeps encrypted, and how; nil: nothing.
        package var encryptionProviderConfig: String?
        /// Request timeout; watches and streams are exempt.
        package var requestTimeout = Duration.seconds(60)
        /// Reads and writes that run at a time; together the seats that priority levels share.
        package var requestsInflightMax = 400
        /// The part of writes.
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
        /// The components that run on this node, by name, each with why it is not well.
        package var componentHealth: @Sendable () -> [(name: String, failure: String?)] = { [] }
        /// Interval at which the server's bootstrap objects are reconciled with the store.
        package var ownObjectsInterval = Duration.seconds(10)
        /// Feature gates enabled beyond the defaults of Kubernetes 1.32.
        package var features = FeatureGates()
        /// The wall clock.
        package var clock: any WallClock = SystemWallClock()

        /// The issuer (`iss`) of new service account tokens.
        var serviceAccountIssuer: String { self.serviceAccountIssuers.first ?? "" }
        /// The implicit audiences of tokens that name none.
        var ownAudiences: [String] { self.audiences.isEmpty ? self.serviceAccountIssuers : self.audiences }

        /// A server with a certificate, and defaults for the rest.
        package init(tls: TLSServerConfiguration) {
            self.tls = tls
        }
    }
}
