internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import NIOCore
internal import Transport
internal import Wire

/// The extenders' answer about the feasible nodes of a pod.
struct ExtenderVerdict: Sendable {
    /// The names of the nodes that all extenders have let pass.
    var feasible: [String]
    var rejections: [String: Rejection] = [:]
    /// The nodes' scores, weighted and on the scale of the plugins' scores.
    var scores: [String: Int] = [:]
}

/// A failed call to an extender, or an error that it reported.
struct ExtenderError: PossibleOutage, CustomStringConvertible {
    static let malformed = ExtenderError(description: "the extender's answer does not have the shape of its type")

    let description: String
    /// True if the call itself has failed. An error that the extender gives in its answer concerns only the pod.
    var isOutage = false
}

/// The calls to scheduler extenders (`k8s.io/kube-scheduler/extender/v1`), each within its timeout.
struct Extenders: Sendable {
    /// Posts JSON to a verb of an extender, and returns the JSON of its answer.
    typealias Call = @Sendable (_ extender: Int, _ verb: String, JSONValue) async throws(ExtenderError) -> JSONValue

    let all: [ExtenderSettings]
    let call: Call

    private func interested(in pod: ScheduledPod, with verb: KeyPath<ExtenderSettings, String>) -> [Int] {
        self.all.indices.filter { !self.all[$0][keyPath: verb].isEmpty && self.all[$0].isInterested(in: pod) }
    }

    /// Runs the extenders' filters in sequence, and then has all of them prioritize the remaining nodes.
    func judge(_ nodes: [CoreV1.Node], for pod: ScheduledPod) async throws(ExtenderError) -> ExtenderVerdict {
        var nodes = nodes
        var verdict = ExtenderVerdict(feasible: [])
        for number in self.interested(in: pod, with: \.filterVerb) where !nodes.isEmpty {
            do {
                nodes = try await self.filter(nodes, for: pod, by: number, rejections: &verdict.rejections)
            } catch {
                if !self.all[number].isIgnorable { throw error }
            }
        }
        verdict.feasible = nodes.map(\.metadata.name)
        for number in self.interested(in: pod, with: \.prioritizeVerb) where nodes.count > 1 {
            // If an extender fails to prioritize, the other scores decide.
            let extender = self.all[number]
            let answer = try? await self.call(number, extender.prioritizeVerb, extender.arguments(pod, nodes))
            var scores: [String: Int] = [:]
            for entry in answer?.array ?? [] {
                scores[entry[folded: "host"]?.string ?? ""] = Int(Int16(clamping: entry[folded: "score"]?.integer ?? 0))
            }
            verdict.scores.merge(scores.mapValues { $0 * 10 * extender.weight }, uniquingKeysWith: +)
        }
        return verdict
    }

    private func filter(
        _ nodes: [CoreV1.Node],
        for pod: ScheduledPod,
        by number: Int,
        rejections: inout [String: Rejection]
    ) async throws(ExtenderError) -> [CoreV1.Node] {
        let extender = self.all[number]
        let answer = try await self.call(number, extender.filterVerb, extender.arguments(pod, nodes)).unlessError()
        for (field, isFinal) in [("failednodes", false), ("failedandunresolvablenodes", true)] {
            for member in answer[folded: field]?.object?.members ?? [] {
                rejections[member.key] = Rejection(member.value.string ?? "", isFinal: isFinal)
            }
        }
        let named = extender.isNodeCacheCapable ? answer[folded: "nodenames"] : nil
        let list = named ?? answer[folded: "nodes"]?[folded: "items"] ?? []
        guard let elements = list.array else { throw ExtenderError.malformed }
        let passed = Set(elements.map { ($0["metadata"]?["name"] ?? $0).string ?? "" })
        if let unknown = passed.subtracting(nodes.map(\.metadata.name)).min() {
            let claim = "extender \"\(extender.urlPrefix)\" claims a filtered node \"\(unknown)\""
            throw ExtenderError(description: "\(claim) which is not found in the input node list")
        }
        return nodes.filter { passed.contains($0.metadata.name) }
    }

    /// The diagnosis with those candidates for preemption that the extenders leave.
    func vetted(_ diagnosis: SchedulingCycle.Diagnosis, for pod: ScheduledPod) async -> SchedulingCycle.Diagnosis {
        guard case .candidates(let candidates) = diagnosis.preemption else { return diagnosis }
        var vetted = diagnosis
        do {
            let left = try await self.vet(candidates, for: pod)
            vetted.preemption =
                left.isEmpty
                ? .refused(reason: "no candidate node for preemption", keepsNomination: true) : .candidates(left)
        } catch {
            vetted.preemption = .refused(reason: error.description, keepsNomination: true)
        }
        return vetted
    }

    /// Has the extenders review the preemption candidates. An extender can spare victims, but not add any.
    private func vet(_ all: [PreemptionCandidate], for pod: ScheduledPod) async throws(ExtenderError)
        -> [PreemptionCandidate]
    {
        var candidates = all
        for number in self.interested(in: pod, with: \.preemptVerb) where !candidates.isEmpty {
            let extender = self.all[number]
            do {
                let answer = try await self.call(number, extender.preemptVerb, extender.arguments(pod, candidates))
                candidates = candidates.compactMap { candidate in
                    let pods = answer[folded: "nodenametometavictims"]?[candidate.node]?[folded: "pods"]?.array ?? []
                    let uids = Set(pods.compactMap { $0[folded: "uid"]?.string })
                    var left = candidate
                    left.victims.removeAll { !uids.contains($0.uid) }
                    return left.victims.isEmpty ? nil : left
                }
            } catch {
                if !extender.isIgnorable { throw error }
            }
        }
        return candidates
    }

    /// - Returns: false if no extender binds this pod.
    func bind(_ pod: ScheduledPod, to node: String) async throws(ExtenderError) -> Bool {
        guard !self.all.isEmpty, let number = self.interested(in: pod, with: \.bindVerb).first else { return false }
        let arguments: JSONValue = [
            "PodName": .string(pod.key.name), "PodNamespace": .string(pod.key.namespace), "PodUID": .string(pod.uid),
            "Node": .string(node),
        ]
        _ = try await self.call(number, self.all[number].bindVerb, arguments).unlessError()
        return true
    }
}

extension Extenders {
    /// The maximum size of a response, which may hold all the nodes that were sent.
    private static let answerBytesMax = 64 << 20

    /// Runs `body` with extenders that are called over HTTP.
    static func with(_ all: [ExtenderSettings], logger: Logger, _ body: (Extenders) async throws -> Void) async throws {
        let clients = try all.map {
            var options = HTTPClientOptions(proxy: try ProxySettings.current.proxy(for: $0.url))
            options.version = .negotiated
            return try HTTPClient(
                endpoint: $0.url.endpoint,
                tls: $0.tls,
                options: options,
                logger: logger
            )
        }
        let extenders = Extenders(all: all) { number, verb, arguments throws(ExtenderError) in
            do throws(ExtenderError) {
                let answer = try await Self.post(arguments, to: verb, of: all[number], by: clients[number])
                logger.succeeded(to: "call extender", "\(number)/\(verb)")
                return answer
            } catch {
                logger.failed(to: "call extender", "\(number)/\(verb)", cause: error, logAfter: .zero)
                throw error
            }
        }
        var failure: (any Error)?
        do {
            try await body(extenders)
        } catch {
            failure = error
        }
        for client in clients { await client.shutdown() }
        if let failure { throw failure }
    }

    private static func post(
        _ arguments: JSONValue,
        to verb: String,
        of extender: ExtenderSettings,
        by client: HTTPClient
    ) async throws(ExtenderError) -> JSONValue {
        let url = "\(extender.urlPrefix)/\(verb)"
        let head = HTTPRequestHead(
            method: "POST",
            path: "\(extender.url.pathPrefix)/\(verb)",
            headers: ["content-type": "application/json"]
        )
        let status: Int
        do {
            let body = ByteBuffer(bytes: arguments.encoded)
            let response = try await client.execute(head, body: body, timeout: extender.timeout)
            let bytes = try await response.body.collect(upTo: Self.answerBytesMax)
            if response.status == 200 { return try JSONParser.parse(Array(bytes.readableBytesView)) }
            status = response.status
        } catch {
            throw ExtenderError(description: "Post \"\(url)\": \(error)", isOutage: true)
        }
        throw ExtenderError(
            description: "failed \(verb) with extender at URL \(url), code \(status)",
            isOutage: status >= 500
        )
    }
}

extension ExtenderSettings {
    /// Returns the `ExtenderArgs` of a filter or prioritize call.
    fileprivate func arguments(_ pod: ScheduledPod, _ nodes: [CoreV1.Node]) -> JSONValue {
        let json = pod.pod.underlying.jsonValue
        guard self.isNodeCacheCapable else {
            let list: JSONValue = ["metadata": [:], "items": .array(nodes.map(\.underlying.jsonValue))]
            return ["Pod": json, "Nodes": list, "NodeNames": nil]
        }
        return ["Pod": json, "Nodes": nil, "NodeNames": .array(nodes.map { .string($0.metadata.name) })]
    }

    /// Returns the `ExtenderPreemptionArgs` of a preempt call.
    fileprivate func arguments(_ pod: ScheduledPod, _ candidates: [PreemptionCandidate]) -> JSONValue {
        let byNode = candidates.map { candidate -> (String, JSONValue) in
            let pods = candidate.victims.map { victim -> JSONValue in
                self.isNodeCacheCapable ? ["UID": .string(victim.uid)] : victim.pod.underlying.jsonValue
            }
            return (candidate.node, ["Pods": .array(pods), "NumPDBViolations": .integer(Int64(candidate.violations))])
        }
        let json = pod.pod.underlying.jsonValue
        let victims = JSONValue.object(JSONObject(byNode))
        return self.isNodeCacheCapable
            ? ["Pod": json, "NodeNameToVictims": nil, "NodeNameToMetaVictims": victims]
            : ["Pod": json, "NodeNameToVictims": victims, "NodeNameToMetaVictims": nil]
    }
}

extension JSONValue {
    fileprivate func unlessError() throws(ExtenderError) -> JSONValue {
        guard self.object != nil else { throw .malformed }
        guard let text = self[folded: "error"]?.string, !text.isEmpty else { return self }
        throw ExtenderError(description: text)
    }
}
