internal import Core
internal import DesiredObjects
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The CRDs of `snapshot.storage.k8s.io/v1`, and a VolumeSnapshotClass for the local driver (`--volume-snapshots`). The
/// CRDs have the same fields as those of external-snapshotter, which may replace them.
enum SnapshotDefinitions {
    private static let group = "snapshot.storage.k8s.io"
    private static let pause = Duration.milliseconds(20)
    private static let attemptsMax = 1500

    /// Creates the missing objects, and leaves existing ones unchanged.
    static func install(_ client: KubernetesClient, clock: any WallClock) async throws {
        try await client.installDefinitions(
            [Self.snapshots, Self.contents, Self.classes],
            group: Self.group,
            approval: "https://github.com/kubernetes-csi/external-snapshotter/pull/814"
        )
        for attempt in 1... {
            do {
                return try await Self.makeClass(client)
            } catch let error as StatusError where error.isNotFound && attempt < Self.attemptsMax {
                // A definition is served a moment after it was made.
                try await clock.sleep(for: Self.pause)
            }
        }
    }

    private static func makeClass(_ client: KubernetesClient) async throws {
        let resource = GroupVersionResource(group: Self.group, version: "v1", resource: "volumesnapshotclasses")
        let classes = try await client.json(APIRequest(.list, resource))["items"]?.array ?? []
        let isThere = classes.contains {
            $0["driver"]?.string == LocalCSIDriver.name || $0["metadata"]?["name"]?.string == "standard"
        }
        guard !isThere else { return }
        var request = APIRequest(.create, resource)
        request.setBody(json: [
            "apiVersion": .string("\(Self.group)/v1"), "kind": "VolumeSnapshotClass",
            "metadata": [
                "name": "standard", "annotations": ["snapshot.storage.kubernetes.io/is-default-class": "true"],
            ],
            "driver": .string(LocalCSIDriver.name), "deletionPolicy": "Delete",
        ])
        _ = try await client.json(request)
    }

    private static let error =
        "{type: object, properties: {message: {type: string}, time: {type: string, format: date-time}}}"
    private static let policy = "{type: string, enum: [Delete, Retain]}"
    private static let age = "{name: Age, type: date, jsonPath: .metadata.creationTimestamp}"

    /// Returns the schema of an immutable `source` in which exactly one of two fields is set.
    private static func source(_ first: String, or second: String) -> String {
        """
        {type: object, properties: {\(first): {type: string}, \(second): {type: string}}, \
        x-kubernetes-validations: [{rule: self == oldSelf, message: source is immutable}, \
        {rule: "has(self.\(first)) != has(self.\(second))", message: exactly one source must be set}]}
        """
    }

    private static let snapshots = """
        scope: Namespaced
        names: {kind: VolumeSnapshot, plural: volumesnapshots, shortNames: [vs]}
        versions:
        - name: v1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns:
          - {name: ReadyToUse, type: boolean, jsonPath: .status.readyToUse}
          - {name: SourcePVC, type: string, jsonPath: .spec.source.persistentVolumeClaimName}
          - {name: SourceSnapshotContent, type: string, jsonPath: .spec.source.volumeSnapshotContentName}
          - {name: RestoreSize, type: string, jsonPath: .status.restoreSize}
          - {name: SnapshotClass, type: string, jsonPath: .spec.volumeSnapshotClassName}
          - {name: SnapshotContent, type: string, jsonPath: .status.boundVolumeSnapshotContentName}
          - {name: CreationTime, type: date, jsonPath: .status.creationTime}
          - \(Self.age)
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [source]
                  properties:
                    source: \(Self.source("persistentVolumeClaimName", or: "volumeSnapshotContentName"))
                    volumeSnapshotClassName: {type: string, minLength: 1}
                status:
                  type: object
                  properties:
                    boundVolumeSnapshotContentName: {type: string}
                    creationTime: {type: string, format: date-time}
                    error: \(Self.error)
                    readyToUse: {type: boolean}
                    restoreSize: {x-kubernetes-int-or-string: true}
                    volumeGroupSnapshotName: {type: string}
        """

    private static let contents = """
        scope: Cluster
        names: {kind: VolumeSnapshotContent, plural: volumesnapshotcontents, shortNames: [vsc, vscs]}
        versions:
        - name: v1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns:
          - {name: ReadyToUse, type: boolean, jsonPath: .status.readyToUse}
          - {name: RestoreSize, type: integer, jsonPath: .status.restoreSize}
          - {name: DeletionPolicy, type: string, jsonPath: .spec.deletionPolicy}
          - {name: Driver, type: string, jsonPath: .spec.driver}
          - {name: VolumeSnapshotClass, type: string, jsonPath: .spec.volumeSnapshotClassName}
          - {name: VolumeSnapshot, type: string, jsonPath: .spec.volumeSnapshotRef.name}
          - {name: VolumeSnapshotNamespace, type: string, jsonPath: .spec.volumeSnapshotRef.namespace}
          - \(Self.age)
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [deletionPolicy, driver, source, volumeSnapshotRef]
                  properties:
                    deletionPolicy: \(Self.policy)
                    driver: {type: string}
                    source: \(Self.source("volumeHandle", or: "snapshotHandle"))
                    sourceVolumeMode: {type: string}
                    volumeSnapshotClassName: {type: string}
                    volumeSnapshotRef:
                      type: object
                      required: [name, namespace]
                      properties:
                        apiVersion: {type: string}
                        fieldPath: {type: string}
                        kind: {type: string}
                        name: {type: string}
                        namespace: {type: string}
                        resourceVersion: {type: string}
                        uid: {type: string}
                status:
                  type: object
                  properties:
                    creationTime: {type: integer, format: int64}
                    error: \(Self.error)
                    readyToUse: {type: boolean}
                    restoreSize: {type: integer, format: int64, minimum: 0}
                    snapshotHandle: {type: string}
                    volumeGroupSnapshotHandle: {type: string}
        """

    private static let classes = """
        scope: Cluster
        names: {kind: VolumeSnapshotClass, plural: volumesnapshotclasses, shortNames: [vsclass, vsclasses]}
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns:
          - {name: Driver, type: string, jsonPath: .driver}
          - {name: DeletionPolicy, type: string, jsonPath: .deletionPolicy}
          - \(Self.age)
          schema:
            openAPIV3Schema:
              type: object
              required: [deletionPolicy, driver]
              properties:
                deletionPolicy: \(Self.policy)
                driver: {type: string}
                parameters: {type: object, additionalProperties: {type: string}}
        """
}
