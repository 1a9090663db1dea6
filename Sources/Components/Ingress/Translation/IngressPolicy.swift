internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The treatment that an Ingress's annotations give to its requests, with the objects that they name looked up.
struct IngressPolicy {
    /// The model of the Ingress's actions. It lacks the guards that depend on a rule's host or backend.
    private(set) var action: RoutingAction
    private(set) var clients: RoutingGuard.ClientCertificate?
    /// The external authentication. Its Service is known only when all rules are.
    private(set) var external: AccessAnnotations.External?
    private(set) var problems: [FieldProblem]
    /// The Secret of the certificate that backends are shown.
    private(set) var backendKeyPair: AnnotationValue.Reference?
    private var backendTLS: RoutingGuard.BackendTLS?
    private var attachments: [(attachment: TableAttachment, field: String)] = []
    private var isClosed: Bool
    private let annotations: IngressAnnotations
    private let key: ObjectKey

    /// True if not every client is meant to get through.
    var isGuarded: Bool {
        self.isClosed || self.action.guards != nil || self.annotations.access.allowedSources != nil
            || self.external != nil || self.clients != nil
    }

    /// An upper bound on the bytes that it adds to each action.
    var bytes: Int {
        guard !self.annotations.verdicts.isEmpty else {
            return (self.action.storedOptions == nil ? 0 : 130) + (self.action.timeoutMilliseconds == nil ? 0 : 40)
        }
        let services = [self.external != nil, self.backendTLS != nil, self.annotations.errorPages != nil].count { $0 }
        let templates = [self.annotations.rewrite?.target, self.annotations.applicationRoot].compactMap(\.self)
        return PublishedTable.size(of: self.action) + 2000 * services
            + (self.external.map { PublishedTable.size(of: $0.check) } ?? 0)
            + templates.reduce(0) { $0 + 100 + PublishedTable.size(of: $1) }
    }

    init(_ annotations: IngressAnnotations, of metadata: MetaV1.ObjectMeta, objects: inout AnnotationObjects) {
        let key = ObjectKey(metadata)
        self.annotations = annotations
        self.key = key
        self.action = annotations.action
        self.isClosed = annotations.isClosed
        self.problems = annotations.problems
        guard !annotations.verdicts.isEmpty else { return }
        self.action.options.limits?.zone = "\(key)"
        do { try self.addGuards(annotations.access, objects: &objects) } catch { self.close(for: error) }
        if let annotation = self.external?.check.subject {
            self.external?.check.subject = "\(key)/\(metadata.uid)/\(annotation)"
        }
        guard let reference = annotations.responseHeaders else { return }
        do {
            let headers = try objects.headers(reference, hasVariables: false)
            self.action.options.responseHeaders = (self.action.options.responseHeaders ?? []) + headers
        } catch {
            self.problems.append(error)
        }
    }

    private mutating func close(for problem: FieldProblem) {
        self.problems.append(problem.closing)
        self.isClosed = true
    }

    private mutating func addGuards(_ access: AccessAnnotations, objects: inout AnnotationObjects) throws(FieldProblem)
    {
        if access.satisfiesAny, access.basic != nil || access.external != nil {
            self.action.options.admittedSources = access.allowedSources
        } else if let sources = access.allowedSources {
            self.action.filters.insert(.allowSources(sources), at: 0)
        }
        if let sources = access.deniedSources { self.action.require(.denySources(sources)) }
        if let (secret, check) = access.clients {
            // Without its CA, the guard still closes the host's other Ingresses.
            self.clients = check
            let authority = try objects.authority(secret)
            self.clients?.authority = authority.name
            self.attachments.append((authority, secret.field))
        }
        if let (secret, isMap, realm) = access.basic {
            let (users, flaws) = try objects.passwords(secret, isMap: isMap)
            self.action.require(.basic(realm: realm, users: users.name))
            self.attachments.append((users, secret.field))
            let text =
                "\(flaws) of the users in the Secret \(secret.key) cannot log in, because their hashes are unknown "
            if flaws > 0 { self.problems.append(.unsupported(secret.field, text + "or too slow; use `htpasswd -B`")) }
        }
        self.external = access.external
        if let reference = access.external?.headers {
            self.external?.check.headers += try objects.headers(reference, hasVariables: true)
        }
        guard access.backend != nil || access.backendName != nil else { return }
        self.backendTLS = RoutingGuard.BackendTLS(trust: .anybody, serverName: access.backendName ?? "")
        guard let (secret, isVerified) = access.backend else { return }
        if try objects.secret(secret)["tls.key"] != nil { self.backendKeyPair = secret }
        guard isVerified else { return }
        let authority = try objects.authority(secret)
        self.backendTLS?.trust = .authority(authority.name)
        self.attachments.append((authority, secret.field))
    }

    /// Puts the certificates and passwords into the table, and finds the Service for error pages.
    mutating func publish(to builder: inout TableBuilder) {
        do {
            for (attachment, field) in self.attachments { try builder.attach(attachment, at: field) }
            if let secret = self.backendKeyPair {
                let pem = try builder.keyPair(secret.key, for: self.key.namespace, at: secret.field)
                builder.table.keyPairs["\(secret.key)"] = pem
                self.backendTLS?.keyPair = "\(secret.key)"
            }
        } catch {
            self.close(for: error)
        }
        guard let (reference, statuses) = self.annotations.errorPages else { return }
        do {
            let service = try builder.services.firstBackend(reference.key, at: reference.field)
            self.action.options.errorPages = .init(service: service, statuses: statuses, headers: [])
        } catch {
            self.problems.append(error)
        }
    }

    /// Returns the action for a path. A missing backend answers 503, so that its requests do not go to a shorter path.
    func action(for path: IngressPath, service: ServiceBackend?) -> RoutingAction {
        let origin = RoutingOrigin(kind: "Ingress", namespace: self.key.namespace, name: self.key.name)
        if path.isChallenge, let service {
            // cert-manager may add its solver to the application's Ingress, whose annotations are not meant for it.
            let sources = self.annotations.access.satisfiesAny ? nil : self.annotations.access.allowedSources
            return RoutingAction(
                target: .service(service),
                filters: sources.map { [.allowSources($0)] } ?? [],
                origin: origin
            )
        }
        guard !self.isClosed else { return RoutingAction(target: .status(503)) }
        var action = self.action
        action.filters += path.filters
        if let rewrite = path.rewrite { action.options.rewrite = rewrite }
        guard var service else { return action }
        service.scheme = self.annotations.scheme ?? service.scheme
        action.target = .service(service)
        action.origin = origin
        if action.options.affinity?.path == "" { action.options.affinity?.path = path.cookiePath }
        if action.options.errorPages != nil { action.options.errorPages?.headers = self.errorHeaders(for: service) }
        if var settings = self.backendTLS, service.scheme == .https {
            if settings.serverName.isEmpty { settings.serverName = "\(service.name).\(service.namespace).svc" }
            action.require(.backendTLS(settings))
        }
        return action
    }

    private func errorHeaders(for service: ServiceBackend) -> [RequestTemplate.Header] {
        let fields: KeyValuePairs<String, RequestTemplate.Part> = [
            "host": .variable(.authority), "x-format": .header("accept"), "x-original-uri": .variable(.target),
            "x-namespace": .text(self.key.namespace), "x-ingress-name": .text(self.key.name),
            "x-service-name": .text(service.name), "x-service-port": .text(service.port),
            "x-request-id": .variable(.id), "x-forwarded-for": .variable(.client),
        ]
        return fields.map { .init(name: $0, value: RequestTemplate(parts: [$1])) }
    }
}
