internal import APIRules
internal import Documents
internal import KubernetesAPI

/// Describes the paths of resources: which operations there are, on which kind, with which parameters.
struct OpenAPIPaths {
    private static let bodyTypes = [
        "application/json", "application/yaml", "application/vnd.kubernetes.protobuf",
    ]
    private static let patchTypes = [
        "application/json-patch+json", "application/merge-patch+json", "application/strategic-merge-patch+json",
        "application/apply-patch+yaml",
    ]

    /// Media types that need declared protobuf messages, which custom resources lack.
    private static let declaredTypes: Set<String> = [
        "application/vnd.kubernetes.protobuf", "application/strategic-merge-patch+json",
    ]

    /// The query parameters of the subresources that have options of their own.
    private static let subresourceQueries = [
        "attach": ["container", "stderr", "stdin", "stdout", "tty"],
        "exec": ["command", "container", "stderr", "stdin", "stdout", "tty"],
        "log": [
            "container", "follow", "insecureSkipTLSVerifyBackend", "limitBytes", "previous", "sinceSeconds", "stream",
            "tailLines", "timestamps",
        ],
        "portforward": ["ports"], "proxy": ["path"],
    ]
    private static let selectionQueries = [
        "continue", "fieldSelector", "labelSelector", "limit", "resourceVersion", "resourceVersionMatch",
        "sendInitialEvents", "shardSelector", "timeoutSeconds",
    ]
    private static let deletionQueries = [
        "dryRun", "gracePeriodSeconds", "ignoreStoreReadErrorWithClusterBreakingPotential", "orphanDependents",
        "propagationPolicy",
    ]

    let schemas: OpenAPISchemas

    private struct Operation {
        var method: String
        var action: String
        var verb: Verb
    }

    /// The paths of one resource, by path.
    func paths(of definition: ResourceDefinition) -> [(String, JSONValue)] {
        let root = definition.group.isEmpty ? "/api/v1" : "/apis/\(definition.apiVersion)"
        let scope = definition.isNamespaced ? "\(root)/namespaces/{namespace}" : root
        let collection = [
            Operation(method: "get", action: "list", verb: .list),
            Operation(method: "post", action: "post", verb: .create),
            Operation(method: "delete", action: "deletecollection", verb: .deletecollection),
        ]
        let item = [
            Operation(method: "get", action: "get", verb: .get), Operation(method: "put", action: "put", verb: .update),
            Operation(method: "patch", action: "patch", verb: .patch),
            Operation(method: "delete", action: "delete", verb: .delete),
        ]
        var paths: [(String, JSONValue)] = []
        let base = "\(scope)/\(definition.plural)"
        self.add(
            base,
            operations: collection,
            verbs: definition.verbs,
            definition: definition,
            kind: definition.groupVersionKind,
            into: &paths
        )
        self.add(
            "\(base)/{name}",
            operations: item,
            verbs: definition.verbs,
            definition: definition,
            kind: definition.groupVersionKind,
            into: &paths
        )
        if definition.isNamespaced {
            self.add(
                "\(root)/\(definition.plural)",
                operations: [collection[0]],
                verbs: definition.verbs,
                definition: definition,
                kind: definition.groupVersionKind,
                into: &paths
            )
        }
        for subresource in definition.subresources {
            let operations = item + [Operation(method: "post", action: "post", verb: .create)]
            let path = "\(base)/{name}/\(subresource.name)"
            self.add(
                path,
                operations: operations,
                verbs: subresource.verbs,
                definition: definition,
                kind: subresource.kind,
                into: &paths,
                subresource: subresource.name
            )
        }
        return paths
    }

    private func add(
        _ path: String,
        operations: [Operation],
        verbs: [Verb],
        definition: ResourceDefinition,
        kind: GroupVersionKind,
        into paths: inout [(String, JSONValue)],
        subresource: String = ""
    ) {
        var item = JSONObject()
        for operation in operations where verbs.contains(operation.verb) {
            var described = self.operation(operation, definition: definition, kind: kind, subresource: subresource)
            let id = Self.name(of: operation.verb, path: path, definition: definition, subresource: subresource)
            described["operationId"] = .string(id)
            item[operation.method] = .object(described)
        }
        guard !item.isEmpty else { return }
        var parameters: [JSONValue] = []
        if path.contains("{name}") { parameters.append(self.parameter("name", in: "path")) }
        if path.contains("{namespace}") { parameters.append(self.parameter("namespace", in: "path")) }
        parameters.append(self.parameter("pretty", in: "query"))
        item["parameters"] = .array(parameters)
        paths.append((path, .object(item)))
    }

    /// The `operationId`, used by generated clients: `replaceAppsV1NamespacedDeploymentScale`.
    private static func name(
        of verb: Verb,
        path: String,
        definition: ResourceDefinition,
        subresource: String
    ) -> String {
        let isInNamespace = path.contains("{namespace}")
        let (verb, noun) =
            switch verb {
            case .get: ("read", "")
            case .update: ("replace", "")
            case .deletecollection: ("delete", "Collection")
            default: (verb.rawValue, "")
            }
        return verb + Self.capitalized(Self.shortGroup(definition)) + Self.capitalized(definition.version) + noun
            + (isInNamespace ? "Namespaced" : "") + definition.kind + Self.capitalized(subresource)
            + (definition.isNamespaced && !isInNamespace ? "ForAllNamespaces" : "")
    }

    private static func shortGroup(_ definition: ResourceDefinition) -> String {
        let group = definition.group.isEmpty ? "core" : definition.group
        return group.hasSuffix(".k8s.io") ? String(group.dropLast(".k8s.io".count)) : group
    }

    private func operation(
        _ operation: Operation,
        definition: ResourceDefinition,
        kind: GroupVersionKind,
        subresource: String
    ) -> JSONObject {
        let isCustom = definition.custom != nil
        let reference = self.schemas.reference(to: kind, of: definition, isList: operation.verb == .list)
        // Clients look for what they may send to a custom kind at all of its operations.
        let named = isCustom ? definition.groupVersionKind : kind
        let group = Self.capitalized(Self.shortGroup(definition))
        let isStatus = operation.verb == .deletecollection || (isCustom && operation.verb == .delete)
        let answer = isStatus ? self.schemas.reference(to: MetaV1.Status.schema) : reference
        var result: JSONObject = [
            "tags": [.string("\(group.prefix(1).lowercased())\(group.dropFirst())_\(definition.version)")],
            "x-kubernetes-action": .string(operation.action),
            "x-kubernetes-group-version-kind": [
                "group": .string(named.group), "kind": .string(named.kind), "version": .string(named.version),
            ],
            "responses": ["200": self.response(answer, Self.types(Self.bodyTypes, definition))],
        ]
        let queries = Self.subresourceQueries[subresource] ?? Self.queries(of: operation.verb)
        var parameters = queries.map { self.parameter($0, in: "query") }
        if [.create, .update, .patch].contains(operation.verb) {
            let isPatch = operation.verb == .patch
            let types = Self.types(isPatch ? Self.patchTypes : Self.bodyTypes, definition)
            let body = isPatch ? self.schemas.reference(to: MetaV1.Patch.schema) : reference
            switch self.schemas.version {
            case .v3:
                result["requestBody"] = [
                    "required": true, "content": self.content(types, body),
                ]
            case .v2:
                result["consumes"] = .array(types.map(JSONValue.string))
                parameters.append(
                    ["name": "body", "in": "body", "required": true, "schema": body])
            }
        }
        if !parameters.isEmpty { result["parameters"] = .array(parameters) }
        return result
    }

    private static func types(_ types: [String], _ definition: ResourceDefinition) -> [String] {
        definition.custom == nil ? types : types.filter { !Self.declaredTypes.contains($0) }
    }

    private func response(_ schema: JSONValue, _ types: [String]) -> JSONValue {
        switch self.schemas.version {
        case .v3: ["description": "OK", "content": self.content(types, schema)]
        case .v2: ["description": "OK", "schema": schema]
        }
    }

    private func content(_ types: [String], _ schema: JSONValue) -> JSONValue {
        .object(JSONObject(types.map { ($0, ["schema": schema]) }))
    }

    private static func queries(of verb: Verb) -> [String] {
        switch verb {
        case .create, .update: ["dryRun", "fieldManager", "fieldValidation"]
        case .patch: ["dryRun", "fieldManager", "fieldValidation", "force"]
        case .delete: Self.deletionQueries
        case .deletecollection: (Self.selectionQueries + Self.deletionQueries).sorted()
        case .list, .watch: ["allowWatchBookmarks"] + Self.selectionQueries + ["watch"]
        case .get: []
        }
    }

    private func parameter(_ name: String, in place: String) -> JSONValue {
        let type: JSONValue
        switch name {
        case "limit", "timeoutSeconds", "gracePeriodSeconds", "limitBytes", "sinceSeconds", "tailLines", "ports":
            type = "integer"
        case "watch", "force", "allowWatchBookmarks", "sendInitialEvents", "orphanDependents", "follow", "previous",
            "timestamps", "stderr", "stdin", "stdout", "tty", "insecureSkipTLSVerifyBackend",
            "ignoreStoreReadErrorWithClusterBreakingPotential":
            type = "boolean"
        default: type = "string"
        }
        var parameter: JSONObject = ["name": .string(name), "in": .string(place)]
        if place == "path" { parameter["required"] = true }
        switch self.schemas.version {
        case .v3: parameter["schema"] = ["type": type, "uniqueItems": true]
        case .v2:
            parameter["type"] = type
            parameter["uniqueItems"] = true
        }
        return .object(parameter)
    }

    private static func capitalized(_ word: some StringProtocol) -> String {
        word.split { !$0.isLetter && !$0.isNumber }.map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }
}
