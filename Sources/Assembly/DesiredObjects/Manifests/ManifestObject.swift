internal import Core
internal import Documents
internal import KubernetesClient
internal import Reporting

/// An object of a file in the manifests directory.
package struct ManifestObject: Sendable {
    /// The object's name and file. It is all that is remembered in order to prune the object.
    package struct Reference: Codable, Hashable, Sendable, CustomStringConvertible {
        var apiVersion: String
        var kind: String
        /// The namespace, which is `default` if the file names none. It means nothing for a cluster-scoped kind.
        var namespace: String
        var name: String
        /// The file's path below the manifests directory.
        package var file: String

        var group: String { self.apiVersion.split(separator: "/").dropLast().joined() }
        var version: String { String(self.apiVersion.split(separator: "/").last ?? "") }
        var isNamespace: Bool { self.apiVersion == "v1" && self.kind == "Namespace" }
        var isDefinition: Bool { self.group == "apiextensions.k8s.io" && self.kind == "CustomResourceDefinition" }
        package var description: String { "\(self.kind) \(self.name) of \(self.file)" }

        /// The parts that name the object, whatever its API version and its file are.
        func identity(isNamespaced: Bool = true) -> [String] {
            [self.group, self.kind, isNamespaced ? self.namespace : "", self.name]
        }

        /// True if deleting the object may destroy data that no file has. Any custom resource may own volumes.
        var mayHoldData: Bool {
            let isCustom = self.group.contains(".") && !self.group.hasSuffix(".k8s.io")
            return isCustom || ManifestObject.kindsWithData.contains(self.kind)
        }

        /// True if deleting `other` would delete this object too, because it is its Namespace or its CRD.
        func depends(on other: Reference, definedKind: String?) -> Bool {
            if other.isNamespace { return self.namespace == other.name }
            return other.isDefinition && self.kind == definedKind && other.name.hasSuffix(".\(self.group)")
        }
    }

    private static let kindsWithData: Set = [
        "CustomResourceDefinition", "Namespace", "PersistentVolume", "PersistentVolumeClaim", "Secret", "StatefulSet",
        "VolumeSnapshot", "VolumeSnapshotContent",
    ]

    package let reference: Reference
    let content: JSONObject
    /// The file's modification time in seconds since the epoch.
    let modified: Int

    /// Reads the objects of a file. A list stands for its items.
    /// - Throws: `BootstrapError` or `YAMLError` if any part of the file is not an object with a name.
    static func all(in bytes: [UInt8], file: String, modified: Int) throws -> [ManifestObject] {
        // A download that fails leaves an empty file.
        guard bytes.contains(where: { $0 > UInt8(ascii: " ") }) else { throw BootstrapError(.file, "it is empty") }
        let values = try YAMLReader.documents(bytes).filter { $0 != .null }.flatMap { document in
            (document["kind"]?.string?.hasSuffix("List") == true ? document["items"]?.array : nil) ?? [document]
        }
        return try values.enumerated().map { index, value in
            func text(_ member: JSONValue?, _ field: String) throws -> String {
                guard let text = member?.string?.nonEmpty else {
                    // YAML reads some words as other types, such as `y` and `1e3`.
                    let lack = (member ?? "") == "" ? "no \(field)" : "a \(field) that needs quotes"
                    throw BootstrapError(.file, "its object number \(index + 1) has \(lack)")
                }
                return text
            }
            let namespace = value["metadata"]?["namespace"] ?? .null
            let reference = try Reference(
                apiVersion: text(value["apiVersion"], "apiVersion"),
                kind: text(value["kind"], "kind"),
                namespace: [.null, ""].contains(namespace) ? "default" : text(namespace, "metadata.namespace"),
                name: text(value["metadata"]?["name"], "metadata.name"),
                file: file
            )
            return ManifestObject(reference: reference, content: value.object ?? [:], modified: modified)
        }
    }

    /// Returns the body of a server-side apply.
    /// - Parameter resourceVersion: the version that `claims` were read from; nil if the object does not exist.
    func configuration(claims: ManifestClaims, resourceVersion: String?) -> JSONValue {
        var content = self.content
        var metadata = self.content["metadata"]?.object ?? [:]
        var annotations = metadata["annotations"]?.object ?? [:]
        annotations[ManifestClaims.annotation] = claims.json
        metadata["annotations"] = .object(annotations)
        metadata["resourceVersion"] = resourceVersion.map(JSONValue.string)
        // The output of `kubectl get -o yaml` has these, and the API server would refuse them.
        for key in ["uid", "managedFields"] { metadata[key] = nil }
        content["metadata"] = .object(metadata)
        return .object(content)
    }
}
