internal import Core
internal import KubernetesClient

/// The decision as to which namespaces may use which hosts.
///
/// A host belongs to the namespace that claimed it first, for as long as any object of that namespace names it. A
/// wildcard also reserves the hosts below it that had no owner yet. The owner lets other namespaces in with an
/// annotation, or by using the host through a Gateway: the routes attached to one Gateway are merged, as the Gateway
/// API requires, and its `allowedRoutes` says whose they may be.
struct HostOwners {
    private struct Owner {
        var namespace: String
        var guests: Set<String>
        var gateways: Set<ObjectKey>
        var scope: RoutingScope
        /// The narrowest wildcard that covered the host when it was claimed. Its owner must consent as well.
        var wildcard: HostPattern?

        func admits(_ namespace: String, through gateway: ObjectKey?) -> Bool {
            namespace == self.namespace || self.guests.contains(namespace) || self.guests.contains("*")
                || gateway.map(self.gateways.contains) == true
        }
    }

    /// The room for all claims, both in their ConfigMap and in the routing table.
    static let bytesMax = 1_000_000
    /// The bytes that a claim takes beside its names.
    private static let frameBytes = 50

    /// The granted claims, the earliest first.
    private(set) var claims: [HostClaim] = []
    private var granted: Set<HostClaim> = []
    private var owners: [HostPattern: Owner] = [:]

    /// - Parameter former: the claims that were granted in the last pass, which come before all new ones.
    init(_ requests: [HostRequest], after former: [HostClaim]) {
        let requests = requests.filter { $0.claim.host != .any }.sorted { $0.since < $1.since }
        var pending = Dictionary(grouping: requests, by: \.claim)
        let demands = Dictionary(pending.map { ($0.namespace, Self.bytes(of: $0, for: $1)) }, uniquingKeysWith: +)
        var shares = FairShares(of: Self.bytesMax, among: demands)
        for claim in former + requests.map(\.claim) {
            guard let own = pending.removeValue(forKey: claim),
                own.contains(where: { self.conflict(with: claim, through: $0.gateway) == nil }),
                shares.take(Self.bytes(of: claim, for: own), for: claim.namespace)
            else { continue }
            self.claims.append(claim)
            self.granted.insert(claim)
            guard self.owners[claim.host] == nil else { continue }
            let wildcard = self.ownedWildcard(over: claim.host)
            self.owners[claim.host] = Owner(
                namespace: claim.namespace,
                guests: Set(own.lazy.flatMap(\.sharing.namespaces)),
                gateways: Set(own.compactMap(\.gateway)),
                scope: Self.scope(of: claim, for: own),
                wildcard: wildcard
            )
        }
    }

    /// The hosts that have an owner, for the routing table.
    var ownedHosts: [RoutingTable.OwnedHost] {
        self.claims.compactMap { claim in
            guard let owner = self.owners[claim.host], owner.namespace == claim.namespace else { return nil }
            return RoutingTable.OwnedHost(host: claim.host, scope: owner.scope)
        }
    }

    /// The reason why a namespace may not use a host, with the remedy; nil if it may.
    func problem(with claim: HostClaim, through gateway: ObjectKey? = nil, at field: String) -> FieldProblem? {
        guard claim.host != .any else { return nil }
        if let (host, owner) = self.conflict(with: claim, through: gateway) {
            let subject = "\"\(claim.host.text)\"" + (host == claim.host ? "" : " overlaps \"\(host.text)\", which")
            let text =
                "\(subject) belongs to the namespace \(owner), which claimed it first; use another host, or ask "
                + "its owner to add \(claim.namespace) to the annotation \(IngressNames.sharingAnnotation) of the "
                + "object that has the host"
            return FieldProblem(FieldProblem.hostConflict, at: field, text)
        }
        guard !self.granted.contains(claim) else { return nil }
        let text =
            "there is no room for \"\(claim.host.text)\": the namespace \(claim.namespace) has used up its share of "
            + "the cluster's hosts; remove some of its hosts, or replace them with a wildcard"
        return FieldProblem(FieldProblem.shareExceeded, at: field, text)
    }

    /// The host that stands in the way of a claim, and its owner.
    private func conflict(with claim: HostClaim, through gateway: ObjectKey?) -> (HostPattern, owner: String)? {
        var next = self.owners[claim.host] == nil ? self.ownedWildcard(over: claim.host) : claim.host
        var asked: String?
        while let host = next, let owner = self.owners[host] {
            // A namespace that shares a host need not share its own wildcard too.
            guard owner.namespace == asked || owner.admits(claim.namespace, through: gateway) else {
                return (host, owner.namespace)
            }
            next = owner.wildcard
            asked = owner.namespace
        }
        return nil
    }

    private func ownedWildcard(over host: HostPattern) -> HostPattern? {
        host.wildcards.first { self.owners[$0] != nil }
    }

    private static func scope(of claim: HostClaim, for requests: [HostRequest]) -> RoutingScope {
        requests.compactMap(\.gateway).first.map { RoutingScope(gateway: $0) }
            ?? RoutingScope(namespace: claim.namespace)
    }

    private static func bytes(of claim: HostClaim, for requests: [HostRequest]) -> Int {
        let scope = Self.scope(of: claim, for: requests).rawValue
        return Self.frameBytes + claim.host.domain.utf8.count + max(scope.utf8.count, claim.namespace.utf8.count)
    }
}
