internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Reporting

/// Applies and prunes the objects of one control plane's manifests. A value serves one pass, and remembers the
/// discovery documents and Nodes that it has read.
struct ManifestClient {
    /// The result of an attempt to prune an object.
    enum Pruning {
        /// The object is gone, or no longer this control plane's.
        case done
        /// Its annotation keeps it, and it is no longer claimed.
        case kept
        /// It would have been deleted, but is among those to spare.
        case spared
        /// Objects that stay would be deleted with it.
        case needed
    }

    private static let fieldManager = "martlet-manifests"
    /// The annotation with which, set to `false`, an object stays when its manifest goes.
    private static let pruneAnnotation = "martlet.io/prune"
    private static let lastingNamespaces = ["default", "kube-node-lease", "kube-public", "kube-system"]
    private static let metadataOnly = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json"
    private static let attemptsMax = 3

    private let client: KubernetesClient
    private let nodeName: String
    private var resources: [String: [JSONValue]] = [:]
    private var isControlPlane: [String: Bool] = [:]

    init(_ client: KubernetesClient, nodeName: String) {
        self.client = client
        self.nodeName = nodeName
    }

    /// Claims an object, and applies it unless another control plane has a newer file. Returns its resource version.
    /// Throws if the object is left to another control plane, and differs from this one's file.
    /// - Parameter settled: the last result for the same content. An object that still has it is not applied again.
    mutating func apply(_ object: ManifestObject, settled: String?) async throws -> String? {
        let reference = object.reference
        guard let request = try await self.request(for: reference) else {
            let message = "no matches for kind \"\(reference.kind)\" in version \"\(reference.apiVersion)\""
            throw BootstrapError(.notReady, message)
        }
        return try await self.retryingConflicts { own -> String? in
            let found = try await own.find(request, accept: Self.metadataOnly)
            var claims = try await own.claims(of: found)
            claims.times[own.nodeName] = object.modified
            let version = found?.resourceVersion
            let isClaimed = claims == ManifestClaims(of: found)
            if isClaimed, version == settled { return version }
            var patch = request
            patch.verb = .patch(.apply)
            patch.query = [("fieldManager", Self.fieldManager), ("force", "true")]
            patch.setBody(json: object.configuration(claims: claims, resourceVersion: version))
            guard let other = claims.applier, other != own.nodeName else {
                return try await own.client.json(patch).resourceVersion
            }
            guard isClaimed else {
                _ = try await own.write(claims, to: request, version: version)
                return nil
            }
            patch.query.append(("dryRun", "All"))
            let present = try await own.find(request, accept: nil)
            guard try await own.client.json(patch).withoutManagedFields == present?.withoutManagedFields else {
                let message =
                    "it differs from the file, but its annotation \(ManifestClaims.annotation) says that \(other) has "
                    + "a newer one; remove the annotation if that is wrong"
                throw BootstrapError(.notReady, message)
            }
            return version
        }
    }

    /// Gives up an object that the files no longer have, and deletes it unless another control plane claims it.
    mutating func prune(
        _ reference: ManifestObject.Reference,
        wanted: [ManifestObject.Reference],
        spared: [ManifestObject.Reference]
    ) async throws -> Pruning {
        guard let request = try await self.request(for: reference) else { return .done }
        let identity = reference.identity(isNamespaced: request.namespace != nil)
        if wanted.contains(where: { $0.identity(isNamespaced: request.namespace != nil) == identity }) {
            return .done
        }
        return try await self.retryingConflicts { own in
            guard let found = try await own.find(request, accept: nil) else { return .done }
            var claims = try await own.claims(of: found)
            let isKept = found["metadata"]?["annotations"]?[Self.pruneAnnotation] == "false"
            // An object without this node's claim is somebody else's, under the same name.
            guard claims.times.removeValue(forKey: own.nodeName) != nil else { return isKept ? .kept : .done }
            let stays = isKept || (reference.isNamespace && Self.lastingNamespaces.contains(reference.name))
            guard claims.times.isEmpty, !stays else {
                _ = try await own.write(claims, to: request, version: found.resourceVersion)
                return isKept ? .kept : .done
            }
            guard !spared.contains(reference) else { return .spared }
            let kind = found["spec"]?["names"]?["kind"]?.string
            if (wanted + spared).contains(where: { $0.depends(on: reference, definedKind: kind) }) { return .needed }
            var request = request
            request.verb = .delete
            let preconditions: JSONValue = ["resourceVersion": .string(found.resourceVersion ?? "")]
            request.setBody(json: ["propagationPolicy": "Background", "preconditions": preconditions])
            _ = try await own.find(request, accept: nil)
            return .done
        }
    }

    /// Returns the request that reads an object; nil if its kind is not served.
    private mutating func request(for reference: ManifestObject.Reference) async throws -> APIRequest? {
        let apiVersion = reference.apiVersion
        if self.resources[apiVersion] == nil {
            let path = "/\(reference.group.isEmpty ? "api" : "apis")/\(apiVersion)"
            self.resources[apiVersion] = try await self.find(APIRequest(path: path), accept: nil)?["resources"]?.array
        }
        let found = self.resources[apiVersion]?.first {
            $0["kind"]?.string == reference.kind && $0["name"]?.string?.contains("/") == false
        }
        guard let found, let name = found["name"]?.string else { return nil }
        return APIRequest(
            .get,
            GroupVersionResource(group: reference.group, version: reference.version, resource: name),
            namespace: found["namespaced"] == true ? reference.namespace : nil,
            name: reference.name
        )
    }

    /// Returns an object's claims, without those of nodes that are no control planes of the cluster.
    private mutating func claims(of object: JSONValue?) async throws -> ManifestClaims {
        var claims = ManifestClaims(of: object)
        for node in claims.times.keys where node != self.nodeName {
            if self.isControlPlane[node] == nil {
                let request = APIRequest(.get, CoreV1.Node.resource, name: node)
                let labels = try await self.find(request, accept: Self.metadataOnly)?["metadata"]?["labels"]
                self.isControlPlane[node] = labels?[NodeTrust.controlPlaneLabel] != nil
            }
            if self.isControlPlane[node] == false { claims.times[node] = nil }
        }
        return claims
    }

    private func write(_ claims: ManifestClaims, to request: APIRequest, version: String?) async throws -> JSONValue {
        var request = request
        request.verb = .patch(.merge)
        request.query = [("fieldManager", Self.fieldManager)]
        let annotations: JSONValue = [ManifestClaims.annotation: claims.json]
        request.setBody(json: ["metadata": ["resourceVersion": .string(version ?? ""), "annotations": annotations]])
        return try await self.client.json(request)
    }

    /// Sends a request; returns nil if its object does not exist.
    private func find(_ request: APIRequest, accept: String?) async throws -> JSONValue? {
        var request = request
        request.accept = accept
        do {
            return try await self.client.json(request)
        } catch let error as StatusError where error.isNotFound {
            return nil
        }
    }

    private mutating func retryingConflicts<Result>(_ body: (inout Self) async throws -> Result) async throws -> Result
    {
        for _ in 1..<Self.attemptsMax {
            do {
                return try await body(&self)
            } catch let error as StatusError where error.isConflict {
                continue
            }
        }
        return try await body(&self)
    }
}

extension JSONValue {
    fileprivate var resourceVersion: String? { self["metadata"]?["resourceVersion"]?.string }

    fileprivate var withoutManagedFields: JSONValue {
        guard var object = self.object, var metadata = object["metadata"]?.object else { return self }
        metadata["managedFields"] = nil
        object["metadata"] = .object(metadata)
        return .object(object)
    }
}
