import KubernetesAPI
import TestSupport
import Testing
import Wire

@testable import Cluster

/// Storage on demand, on clusters to which nothing was added.
@Suite(.serialized)
struct LocalVolumeTests {
    /// `claim NAME SIZE [FIELDS]` and `pod NAME CLAIM [FIELDS]` make objects; `is TEXT OBJECT PATH` tells of a field.
    private static let helpers = ShellScript.text("LocalVolume/helpers")

    private static let database = ShellScript.text("LocalVolume/database")

    @Test(.isolatedMachine) func dataOfAStatefulSetOutliveItsPodsMartletAndTheMachine() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(Self.helpers + Self.database),
            [
                "fresh": """
                1 starts
                999:2000
                data-db-0 Bound 1Gi RWO standard
                data-db-1 Bound 1Gi RWO standard
                data-db-2 Bound 1Gi RWO standard
                """,
                "pods deleted": "2 starts", "killed": "2 starts\n3 starts", "restarted": "4 starts",
                "reset": """
                  /data/volumes: the data of 3 persistent volumes, retained or not
                Nothing of the cluster is left.
                """,
            ]
        )
    }

    private static let life = ShellScript.text("LocalVolume/life")

    @Test(.isolatedMachine) func volumesAreCopiedExpandedAndReclaimed() throws {
        let full = "code = ResourceExhausted desc = no space left"
        KubectlScript.compare(
            try IsolatedMachine.run(Self.helpers + Self.life),
            [
                "snapshot": "true a 1Mi standard", "copies": "before\nafter", "expanded": "5Mi",
                "full": "No space left on device\n\(full)\n\(full)\nroom again", "ephemeral": "5",
                "reclaimed": "./kept/data\n./kept/data/f\n./kept/record",
            ]
        )
    }

    private static let workers = ShellScript.text("LocalVolume/workers")

    @Test(.isolatedMachine, .long) func workersHaveVolumesButNoRights() throws {
        KubectlScript.compare(
            try IsolatedMachine.run(Self.helpers + Self.workers),
            ["made": "0 1 0", "followed": "node-2\nnode-2\nmine", "rights": "no\nno\nno", "reclaimed": "2\n0"]
        )
    }

    @Test func theClassYieldsToTheUsers() {
        func missing(beside name: String, isDefault: Bool) -> StorageV1.StorageClass? {
            let other = StorageV1.StorageClass {
                $0.metadata.name = name
                $0.metadata.annotations[VolumeAnnotation.defaultClass[0]] = "\(isDefault)"
            }
            return StorageObjects.missingClass(among: [other])
        }
        #expect(missing(beside: "standard", isDefault: false) == nil)
        #expect(missing(beside: "fast", isDefault: true)?.isDefault == false)
        #expect(missing(beside: "fast", isDefault: false)?.isDefault == true)
    }
}
