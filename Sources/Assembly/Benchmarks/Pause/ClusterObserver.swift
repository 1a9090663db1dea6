internal import Diagnostics
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import NIOCore
internal import NodeConfiguration
internal import Transport

/// Observes a benchmark's cluster as its users do: it sends each Service a suitable request, and lists the pods.
struct ClusterObserver {
    private static let nothing = "nothing"

    let cluster: BenchCluster
    let client: KubernetesClient

    func look() async throws -> ClusterView {
        var view = ClusterView()
        let services: ObjectList<CoreV1.Service> = try await self.client.list()
        let node = try self.cluster.options().nodeAddress
        let api = services.items.first { $0.metadata.name == "kubernetes" }?.spec.clusterIP ?? ""
        for service in services.items {
            let address = service.spec.clusterIP
            let name = "\(service.metadata.namespace)/\(service.metadata.name)"
            switch service.metadata.name {
            case "kubernetes": view.answers[name] = await self.health(at: address)
            case "kube-dns": view.answers[name] = await Self.lookUp("kubernetes.default", at: address, expecting: api)
            default:
                for port in service.spec.ports {
                    view.answers[name] = await Self.replicas(at: address, Int(port.port))
                    guard port.nodePort != 0 else { continue }
                    view.answers["\(name) at its node port"] = await Self.replicas(at: node, Int(port.nodePort))
                }
            }
        }
        let pods: ObjectList<CoreV1.Pod> = try await self.client.list()
        for pod in pods.items {
            view.pods["\(pod.metadata.namespace)/\(pod.metadata.name)"] = ClusterView.Pod(
                uid: pod.metadata.uid,
                isReady: pod.status.conditions.contains { $0.type == .ready && $0.status == .true },
                restarts: pod.status.containerStatuses.reduce(0) { $0 + $1.restartCount },
                isEnding: pod.metadata.deletionTimestamp != nil
            )
        }
        return view
    }

    /// The API server's health response at its Service's cluster IP.
    private func health(at address: String) async -> String {
        guard let http = try? self.cluster.makeHTTPClient(at: .tcp(host: address, port: 443)) else {
            return Self.nothing
        }
        let response = try? await http.execute(HTTPRequestHead(method: "GET", path: "/livez"), timeout: .seconds(5))
        let text = try? await response?.body.collect(upTo: 1 << 16)
        await http.shutdown()
        return text.map { String(buffer: $0) } ?? Self.nothing
    }

    private static func lookUp(_ name: String, at address: String, expecting answer: String) async -> String {
        let arguments = ["nslookup", "\(name).svc.cluster.local", address]
        let outcome = try? await Program(path: "/bin/busybox").outcome(arguments)
        let words = String(decoding: outcome?.output ?? [], as: UTF8.self).split(whereSeparator: \.isWhitespace)
        return words.contains { $0 == answer } ? answer : self.nothing
    }

    /// The names of all replicas that answer.
    private static func replicas(at host: String, _ port: Int) async -> String {
        var answers: Set<String> = []
        for _ in 0..<100 where answers.count < SampleWorkload.replicas {
            let answer = await SampleWorkload.ask(host: host, port: port, logger: BenchCluster.logger)
            guard let answer else { break }
            answers.insert(answer)
        }
        return answers.isEmpty ? self.nothing : answers.sorted().joined(separator: ", ")
    }
}
