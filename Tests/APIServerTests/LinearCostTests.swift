import APIServer
import Documents
import Foundation
import KubernetesAPI
import TestSupport
import Testing
import Transport
import Wire

/// The cost of a request must grow no faster than its object, whether that is accepted or refused.
@Suite(.aloneInProcess) struct LinearCostTests {
    private static let namespace = "/api/v1/namespaces/long"

    /// A Service whose update looks for node ports to keep.
    private static let balancer = """
        {apiVersion: v1, kind: Service, metadata: {name: media},
         spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{name: a, port: 1, protocol: UDP}]}}
        """

    /// The objects that the parity tests create, the richest first. Every kind that can be created is among them.
    private static func samples() throws -> [Message] {
        let folder = ParityRecording.folder
        let rich = try YAMLReader.value(Array(Data(contentsOf: folder.appending(path: "foreign-text.yaml"))))
        var requests = try #require(rich.object).map { (path: $0.key, body: $0.value) }
        for name in ["kinds", "workloads", "devices", "storage", "policies", "manifests", "addresses"] {
            let lines = try String(contentsOf: folder.appending(path: "\(name).txt"), encoding: .utf8)
                .split(separator: "\n")
            for (line, answer) in zip(lines, lines.dropFirst()) where answer.hasPrefix(#"= {"code":201"#) {
                let words = line.split(separator: " ", maxSplits: 2)
                guard words[0] == "POST", let body = try? JSONParser.parse(Array(words[2].utf8)) else { continue }
                requests.append((String(words[1].prefix { $0 != "?" }), body))
            }
        }
        return try requests.sorted { $0.body.text.utf8.count > $1.body.text.utf8.count }.compactMap { path, body in
            let definition = ResourceRegistry.builtIn.resources.first {
                path.hasPrefix(Self.base(of: $0)) && path.hasSuffix("/\($0.plural)")
            }
            var decoder = MessageJSONDecoder()
            return try definition.map { try decoder.decode(body, as: $0.schema) }
        }
    }

    private static func base(of definition: ResourceDefinition) -> String {
        (definition.group.isEmpty ? "/api/" : "/apis/") + definition.apiVersion + "/"
    }

    /// Creates an object, and then changes it in each way and reads it.
    /// - Returns: whether it was accepted.
    private func write(_ object: Message, as name: String, to server: TestServer) async throws -> Bool {
        let definition = try #require(ResourceRegistry.builtIn.resources.first { $0.schema == object.schema })
        var object = object
        ObjectMetadata.update(&object) {
            $0.name = name
            $0.namespace = ""
        }
        let body = object.jsonValue.text
        let collection = Self.base(of: definition) + (definition.isNamespaced ? "namespaces/long/" : "")
        let created = try await server.send("POST", collection + definition.plural, body)
        guard created.status == 201 else { return false }
        let path = "\(collection)\(definition.plural)/\(name)"
        let changes = [
            ("merge-patch+json", "", #"{"metadata":{"labels":{"colour":"green"}}}"#),
            ("strategic-merge-patch+json", "", body), ("apply-patch+yaml", "", body),
            ("merge-patch+json", "/status", body),
        ]
        for (type, subresource, patch) in changes {
            let headers: HTTPHeaders = ["content-type": "application/\(type)"]
            _ = try await server.send("PATCH", "\(path)\(subresource)?fieldManager=other", patch, headers: headers)
        }
        _ = try await server.send("GET", path, headers: ["accept": "application/json;as=Table;g=meta.k8s.io;v=v1"])
        _ = try await server.send("DELETE", path + "?gracePeriodSeconds=0")
        return true
    }

    @Test func everyListAndMapCostsWhatItsLengthDoes() async throws {
        let special = try ExtremeObjects.objects(in: Self.balancer + "\n---\n" + ExtremeObjects.listingPod)
        let growths = try special.flatMap { Growth.all(of: [$0]) } + Growth.all(of: Self.samples())
        var accepted: Set<String> = []
        var number = 0
        for growth in growths {
            // What is left of one kind's objects, such as a policy or a quota, must not meet the next.
            try await TestServer.run {
                $0.enabledAdmissionPlugins = ["AlwaysPullImages"]
            } _: { server in
                try await self.prepare(server)
                try await growth.expectLinearCost { object in
                    number += 1
                    let isAccepted = try await self.write(object, as: "n\(number)", to: server)
                    if isAccepted { accepted.insert(growth.name) } else { accepted.remove(growth.name) }
                }
            }
        }
        print("grown: \(growths.count); accepted at their full length: \(accepted.count)")
        #expect(accepted.isSuperset(of: ["Service.spec.ports", "ConfigMap.data"]))
    }

    /// Makes a namespace in which admission has work to do.
    private func prepare(_ server: TestServer) async throws {
        let labels = #"{"pod-security.kubernetes.io/warn":"restricted"}"#
        try await server.make("/api/v1/namespaces", #"{"metadata":{"name":"long","labels":\#(labels)}}"#)
        for name in ["default", "account"] {
            try await server.make(Self.namespace + "/serviceaccounts", #"{"metadata":{"name":"\#(name)"}}"#)
        }
        let limits = #"{"limits":[{"type":"Container","defaultRequest":{"ephemeral-storage":"1Mi"}}]}"#
        try await server.make(Self.namespace + "/limitranges", #"{"metadata":{"name":"a"},"spec":\#(limits)}"#)
    }
}
