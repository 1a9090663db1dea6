import Documents
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Ingress

extension Scene {
    /// An object of the Gateway API, as the server sends it.
    struct Document {
        let kind: GatewayKind
        let json: JSONValue
        let key: ObjectKey
        let message: Message

        init(_ kind: GatewayKind, json: JSONValue) throws {
            var members = try #require(json.object)
            members["apiVersion"] = .string("\(GatewayKind.group)/v1")
            members["kind"] = .string(kind.rawValue)
            let object = try DynamicObject(json: .object(members))
            self.kind = kind
            self.json = json
            self.key = ObjectKey(object.metadata)
            self.message = object.encoded()
        }
    }

    var worldWithDocuments: World {
        var world = self.world
        for document in self.documents { _ = world[InformerScope(document.kind.type)].upsert(document.message) }
        return world
    }

    /// Sets the statuses of objects, by their names.
    mutating func store(_ statuses: [String: JSONValue]) throws {
        self.documents = try self.documents.map { document in
            var object = try #require(document.json.object)
            object["status"] = statuses[document.key.name]?.sorted ?? object["status"]
            return try Document(document.kind, json: .object(object))
        }
    }

    /// Stores statuses and Services until nothing changes. The outcome has the statuses of all objects.
    ///
    /// The n-th Service gets the ClusterIP `10.96.0.n`, and the node ports from `30000 + 10 n` on.
    @discardableResult
    mutating func settle() throws -> Outcome {
        for _ in 0..<2 {
            let outcome = self.pass()
            try self.store(outcome.statuses)
            for (number, var service) in zip(1..., outcome.whole.proxyObjects.map(\.service)) {
                service.spec.clusterIPs = ["10.96.0.\(number)"]
                service.spec.ipFamilies = [.ipv4]
                for index in service.spec.ports.indices {
                    service.spec.ports[index].nodePort = Int32(30_000 + 10 * number + index)
                }
                self.world.insert(service)
            }
        }
        var outcome = self.pass()
        #expect(outcome.statuses.isEmpty)
        for document in self.documents { outcome.statuses[document.key.name] = document.json["status"] }
        return outcome
    }
}
