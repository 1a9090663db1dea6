internal import Core
internal import DesiredObjects
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
package import Logging
internal import Reporting
internal import Supervision

extension MigrationCheck {
    /// The resources of a cluster that the rules look at, by their API versions.
    private static let resources: KeyValuePairs<String, [String]> = [
        "v1": ["configmaps", "pods", "services"], "apps/v1": ["daemonsets", "deployments", "statefulsets"],
        "batch/v1": ["cronjobs"],
        "networking.k8s.io/v1": ["ingressclasses", "ingresses"], "node.k8s.io/v1": ["runtimeclasses"],
        "helm.cattle.io/v1": ["helmchartconfigs", "helmcharts"], "upgrade.cattle.io/v1": ["plans"],
    ]

    /// Checks the manifests in a file, or in a folder and those below it. Blocks.
    package init(manifestsAt path: String) throws {
        guard Files.exists(path) else { throw BootstrapError(.file, "\(path) does not exist") }
        let isFolder = Files.kind(of: path + "/.") == .directory
        let files = isFolder ? ManifestDirectory(path: path).list().keys.sorted() : [path]
        var objects: [Object] = []
        var unread: [String] = []
        for file in files {
            do {
                let documents = try YAMLReader.documents(
                    Files.read(isFolder ? "\(path)/\(file)" : file, upTo: 64 << 20)
                )
                let all = documents.flatMap { $0["kind"] == "List" ? $0["items"]?.array ?? [] : [$0] }
                objects += all.map { Object(json: $0, file: file) }.filter { !$0.kind.isEmpty && !$0.name.isEmpty }
            } catch {
                unread.append("\(file): \("\(error)".parts("\n").map(\.trimmed).joined(separator: " "))")
            }
        }
        self.init(objects, unread: unread)
    }

    /// Checks the cluster of kubectl's current context, which it only reads.
    package static func ofCurrentCluster(logger: Logger) async throws -> MigrationCheck {
        let client: KubernetesClient
        do {
            client = try KubernetesClient(logger: logger)
        } catch let error as ClientError {
            throw BootstrapError(.badOption, "\(error.message). To check manifests instead, name their folder")
        }
        let objects = try await client.shutdown {
            var objects: [Object] = []
            for (version, names) in Self.resources {
                for name in names { objects += try await Self.list(name, of: version, with: client) }
            }
            return objects
        }
        // Its owner stands for a pod.
        return MigrationCheck(objects.filter { $0.kind != "Pod" || $0.json["metadata"]?["ownerReferences"] == nil })
    }

    private static func list(_ resource: String, of version: String, with client: KubernetesClient) async throws
        -> [Object]
    {
        let list: JSONValue
        do {
            list = try await client.json(
                APIRequest(path: "/\(version == "v1" ? "api" : "apis")/\(version)/\(resource)")
            )
        } catch let error as StatusError where error.code == 404 {
            return []
        }
        // The items of a built-in kind do not name it.
        let kind = String((list["kind"]?.string ?? "").dropLast("List".count))
        return (list["items"]?.array ?? []).compactMap(\.object).map { item in
            var item = item
            item["apiVersion"] = .string(version)
            item["kind"] = .string(kind)
            return Object(json: .object(item), file: nil)
        }
    }
}
