internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

extension GatewayTranslation {
    /// The conditions of a route for one parent, or of a policy for one ancestor.
    typealias Entry = (reference: JSONValue, verdicts: [ConditionWriter.Verdict])

    /// The limit of the Gateway API's own CRDs.
    private static let ancestorsMax = 16

    /// - Returns: our classes by name, each true if it is accepted.
    mutating func acceptClasses(features: [String]) -> [String: Bool] {
        var classes: [String: Bool] = [:]
        for own in self.documents.classes where own.spec?.controllerName == IngressNames.controller {
            let problem = Self.rejection(ofParameters: DocumentField(spec: own.spec).parametersRef)
            let old = own.status?["conditions"]
            let conditions = self.writer(for: own).conditions([.of("Accepted", unless: problem)], replacing: old)
            var fields = ["conditions": conditions]
            if self.documents.hasListenerSets {
                fields["supportedFeatures"] = .array(features.map { ["name": .string($0)] })
            }
            self.set(fields, of: own)
            classes[own.metadata.name] = problem == nil
        }
        return classes
    }

    static func rejection(ofParameters field: DocumentField<GatewayAPI.Reference>) -> FieldProblem? {
        field.exists ? FieldProblem("InvalidParameters", at: field.location, "this controller takes none") : nil
    }

    /// Decides the statuses of a Gateway and its ListenerSets.
    mutating func report(_ site: Site, sharedAddresses: [String], hasNodes: Bool) {
        var addresses: [String] = []
        var unreachable: FieldProblem? = nil
        do throws(FieldProblem) {
            addresses = site.service.hasOwnAddress ? try site.service.addresses() : sharedAddresses
            guard hasNodes, !addresses.isEmpty else {
                throw FieldProblem("AddressNotAssigned", at: "status.addresses", "no ingress node is ready")
            }
        } catch {
            unreachable = error
        }
        var attached: Int64 = 0
        for set in site.sets {
            var verdicts = self.verdicts(
                of: set,
                unreachable: unreachable.map { _ in
                    FieldProblem("ParentNotProgrammed", at: "spec.parentRef", "the Gateway has no address")
                }
            )
            if self.listeners[set.listeners].contains(where: \.isValid) {
                attached += 1
            } else {
                verdicts.programmed.reason = verdicts.accepted.reason
                verdicts.accepted.isTrue = false
            }
            self.report(set, verdicts: [verdicts.accepted, verdicts.programmed], fields: [:])
        }
        let (accepted, programmed) = self.verdicts(of: site.gateway, unreachable: unreachable)
        var verdicts = [accepted, programmed]
        // A Gateway that is refused for its `addresses` can still go back to those of the nodes.
        let gateway = site.service.gateway
        if site.service.hasOwnAddress,
            site.gateway.rejection == nil || gateway.isTrue(GatewayService.ownAddressCondition)
        {
            verdicts.append(site.service.verdict)
        }
        let certificate = DocumentField(spec: gateway.spec).tls.backend.clientCertificateRef
        let unsupported = FieldProblem("InvalidClientCertificateRef", at: certificate.location, "is not supported")
        let unresolved = self.listeners[site.gateway.listeners].first { $0.badReference != nil }.map {
            FieldProblem("ListenersNotResolved", at: $0.field.location, "see its conditions")
        }
        verdicts.insert(.of("ResolvedRefs", unless: certificate.exists ? unsupported : unresolved), at: 1)
        let isServed = self.listeners[site.listeners].contains { $0.isValid && $0.delay == nil }
        let entries = (isServed ? addresses : []).map { text -> JSONValue in
            ["type": IPAddress(text) == nil ? "Hostname" : "IPAddress", "value": .string(text)]
        }
        var fields = ["addresses": JSONValue.array(entries)]
        if self.documents.hasListenerSets { fields["attachedListenerSets"] = .integer(attached) }
        self.report(site.gateway, verdicts: verdicts, fields: fields)
    }

    /// Decides the status of a policy, with an entry for each Gateway that leads to one of its Services.
    mutating func report(_ policy: BackendTLSPolicies.Policy) {
        let verdicts: [ConditionWriter.Verdict] = [
            .of("Accepted", unless: policy.rejection ?? policy.conflict),
            .of("ResolvedRefs", unless: policy.authorities?.badReference),
        ]
        let old = policy.document.status?["ancestors"]?.array ?? []
        let room = max(Self.ancestorsMax - old.count { $0["controllerName"]?.string != IngressNames.controller }, 0)
        let entries = Set(policy.services.flatMap { self.ancestors[$0] ?? [] }).sorted().prefix(room).map { gateway in
            let reference: JSONValue = [
                "group": .string(GatewayKind.group), "kind": "Gateway", "namespace": .string(gateway.namespace),
                "name": .string(gateway.name),
            ]
            return (reference, verdicts)
        }
        self.set(entries, as: "ancestor", of: policy.document)
    }

    /// Replaces our entries in a list that several controllers share.
    /// - Parameter noun: `parent` or `ancestor`, after which the list and its references are named.
    mutating func set(
        _ entries: [Entry],
        as noun: String,
        of document: any GatewayDocument,
        problems: [FieldProblem] = []
    ) {
        let controller = JSONValue.string(IngressNames.controller)
        let old = document.status?["\(noun)s"]?.array ?? []
        let own = old.filter { $0["controllerName"] == controller }
        let new = entries.map { reference, verdicts -> JSONValue in
            let former = own.first { $0["\(noun)Ref"] == reference }?["conditions"]
            let conditions = self.writer(for: document).conditions(verdicts, replacing: former)
            return ["\(noun)Ref": reference, "controllerName": controller, "conditions": conditions]
        }
        // Nothing is written unless our entries differ, so that two controllers do not keep reordering each other's.
        guard own != new else { return }
        self.set(
            ["\(noun)s": .array(old.filter { $0["controllerName"] != controller } + new)],
            of: document,
            problems: problems
        )
    }

    private func verdicts(
        of parent: Parent,
        unreachable: FieldProblem?
    ) -> (accepted: ConditionWriter.Verdict, programmed: ConditionWriter.Verdict) {
        let listeners = self.listeners[parent.listeners]
        let valid = listeners.filter(\.isValid)
        let invalid = listeners.filter { !$0.isValid }.map(\.name)
        var accepted = ConditionWriter.Verdict.of("Accepted", unless: parent.rejection)
        if parent.rejection == nil, !invalid.isEmpty {
            accepted.isTrue = listeners.contains(where: \.isAccepted)
            accepted.reason = "ListenersNotValid"
            accepted.message = "spec.listeners: see the conditions of \(invalid.joined(separator: ", "))"
        }
        guard !valid.isEmpty else {
            return (accepted, .init(type: "Programmed", isTrue: false, reason: "Invalid", message: accepted.message))
        }
        return (accepted, .of("Programmed", unless: unreachable ?? valid.compactMap(\.delay).first))
    }

    private mutating func report(_ parent: Parent, verdicts: [ConditionWriter.Verdict], fields: [String: JSONValue]) {
        let old = parent.document.status
        let writer = self.writer(for: parent.document)
        let listeners = self.listeners[parent.listeners]
        let entries = listeners.map { listener in
            let former = old?["listeners"]?.array?.first { $0["name"]?.string == listener.name }
            return listener.status(replacing: former, by: writer)
        }
        var fields = fields
        fields["conditions"] = writer.conditions(verdicts, replacing: old?["conditions"])
        fields["listeners"] = .array(entries)
        let problems = listeners.compactMap { $0.rejection ?? $0.conflict ?? $0.badReference }
        self.set(fields, of: parent.document, problems: problems)
    }

    private func writer(for document: any GatewayDocument) -> ConditionWriter {
        ConditionWriter(generation: document.metadata.generation, now: self.now)
    }

    /// Sets fields of an object's status; the others stay.
    private mutating func set(
        _ fields: [String: JSONValue],
        of document: any GatewayDocument,
        problems: [FieldProblem] = []
    ) {
        let old = document.status?.object ?? JSONObject()
        var status = old
        for (name, value) in fields.sorted(by: { $0.key < $1.key }) { status[name] = value }
        guard status != old else { return }
        let reasons = [FieldProblem.hostConflict, "HostnameConflict", FieldProblem.shareExceeded, FieldProblem.ignored]
        let sharing = [HostRequest.Sharing(document.metadata).problem].compactMap(\.self)
        let warnings = sharing + problems.filter { reasons.contains($0.reason) }
        self.statuses.append(Update(document: document, status: .object(status), warnings: warnings))
    }
}
