import KubernetesAPI
import Linux
import TestSupport
import Testing
import Wire

@testable import Cluster

/// Storage on demand, on clusters to which nothing was added.
@Suite(.serialized)
struct LocalVolumeTests {
    /// `claim NAME SIZE [FIELDS]` and `pod NAME CLAIM [FIELDS]` make objects; `is TEXT OBJECT PATH` tells of a field.
    private static let helpers = #"""
        claim() {
            echo "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $2}}, $3}}" | make
        }
        pod() {
            echo "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 0,
                containers: [{name: c, image: 'martlet.local/hello:1', volumeMounts: [{name: v, mountPath: /v}]}],
                volumes: [{name: v, persistentVolumeClaim: {claimName: $2}}], $3}}" | make
        }
        make() { { echo ---; cat; } | k create -f - | grep -v ' created$'; }
        is() { [ "$(k get $2 -o jsonpath="{$3}")" = "$1" ]; }
        runs() { until_true is True pod/$1 '.status.conditions[?(@.type=="Ready")].status' || k get events; }
        has_none() { [ -z "$(k get "$@" -o name)" ]; }
        complaint() { k get events --field-selector involvedObject.name=$1,type=Warning -o jsonpath='{..message}'; }
        complains() { complaint $1 | grep -o -m 1 -- "$2" | head -1 | grep .; }

        """#

    private static let database = #"""
        timeout 100 $M up $F --detach --sample >/dev/null
        k delete deploy/hello service/hello --now >/dev/null
        make <<'YAML'
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          replicas: 3
          serviceName: db
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec:
              terminationGracePeriodSeconds: 1
              securityContext: {runAsUser: 999, fsGroup: 2000}
              containers:
              - name: c
                image: martlet.local/hello:1
                command: [sh, -c, "trap exit TERM; echo $HOSTNAME >> /data/log; sleep 1000 & wait"]
                volumeMounts: [{name: data, mountPath: /data}]
          volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        YAML
        # Each member has its own lines, one for each of its starts.
        starts() {
            for member in db-0 db-1 db-2; do
                [ "$(k exec $member -- cat /data/log | grep -cx $member)" = $1 ] || return 1
            done
            echo $1 starts
        }
        echo "== fresh"; eventually starts 1 || k get events
        k exec db-0 -- ls -ln /data/log | awk '{ print $3 ":" $4 }'
        k get pvc --no-headers | awk '{ print $1, $2, $4, $5, $6 }'
        echo "== pods deleted"; k delete pods -l app=db >/dev/null; eventually starts 2
        echo "== killed"
        kill -9 $(cat $D/state/martlet.pid); until_true flock -n $D/state/martlet.pid true
        timeout 100 $M up $F --detach >/dev/null; eventually starts 2
        k delete pods -l app=db >/dev/null; eventually starts 3
        echo "== restarted"
        $M stop --all $F >/dev/null; findmnt -rno TARGET | grep "^$D/"; rm -rf $D/state
        timeout 100 $M up $F --detach >/dev/null; eventually starts 4
        echo "== reset"
        $M reset --delete-volumes $F | grep -E 'persistent|Nothing' | sed "s,$D,,"; ls $D/data 2>/dev/null

        """#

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

    private static let life = #"""
        mkdir -p $D/data/volumes; mount -t tmpfs -o size=32m none $D/data/volumes
        timeout 100 $M up $F --detach --sample --volume-snapshots true >/dev/null
        k delete deploy/hello service/hello --now >/dev/null
        snapshot() {
            echo "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: $1},
                spec: {source: {persistentVolumeClaimName: $2}}}" | make
        }
        echo "== snapshot"
        claim a 1Mi; pod a a; runs a; k exec a -- sh -c 'echo before > /v/f'
        snapshot s a; until_true is true vs/s .status.readyToUse; k exec a -- sh -c 'echo after > /v/f'
        k get vs s --no-headers | awk '{ print $2, $3, $4, $5 }'
        echo "== copies"
        claim restored 1Mi 'dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}'
        claim cloned 2Mi 'dataSource: {kind: PersistentVolumeClaim, name: a}'
        for name in restored cloned; do pod $name $name; done
        for name in restored cloned; do runs $name; k exec $name -- cat /v/f; done
        echo "== expanded"
        k patch pvc a -p '{"spec": {"resources": {"requests": {"storage": "5Mi"}}}}' >/dev/null
        until_true is 5Mi pvc/a .status.capacity.storage; k get pvc a -o jsonpath='{.status.conditions}'
        kept=$(k get pvc a -o jsonpath='{.spec.volumeName}'); k get pv $kept -o jsonpath='{.spec.capacity.storage}'
        echo; echo "== full"
        k exec a -- sh -c 'cat /dev/zero > /v/big' | grep -o 'No space left on device'
        claim late 1Mi; pod late late; snapshot big a
        eventually complains late 'code = ResourceExhausted desc = no space left'
        fails() { k get vs big -o jsonpath='{.status.error.message}' | grep -o "$1"; }
        eventually fails 'code = ResourceExhausted desc = no space left'
        rm $D/data/volumes/$kept/data/big; runs late; until_true is true vs/big .status.readyToUse && echo room again
        echo "== ephemeral"
        make <<'YAML'
        apiVersion: v1
        kind: Pod
        metadata: {name: e}
        spec:
          terminationGracePeriodSeconds: 0
          containers: [{name: c, image: "martlet.local/hello:1", volumeMounts: [{name: v, mountPath: /v}]}]
          volumes:
          - name: v
            ephemeral:
              volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}
        YAML
        runs e; ls $D/data/volumes | wc -l
        echo "== reclaimed"
        k patch pv $kept -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}' >/dev/null
        k delete pv $(k get pvc late -o jsonpath='{.spec.volumeName}') --wait=false >/dev/null
        k delete pods,vs --all >/dev/null; k delete pvc a restored cloned late >/dev/null
        until_true is Released pv '.items[*].status.phase'; until_true has_none pvc,vsc || k get pvc,vsc
        cd $D/data/volumes; find . -mindepth 2 | sed "s/$kept/kept/" | sort; cd /

        """#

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

    private static let workers = #"""
        timeout 200 $M up $F --nodes 3 --sample >/dev/null
        k delete deploy/hello service/hello --now >/dev/null
        where() { k get pod $1 -o jsonpath='{.spec.nodeName}{"\n"}'; }
        volumes() { ls $D/data/nodes/$1/volumes 2>/dev/null | wc -l; }
        echo "== made"
        claim a 1Mi; pod a a 'nodeSelector: {kubernetes.io/hostname: node-2}'; runs a
        k exec a -- sh -c 'echo mine > /v/f'; echo $(volumes node-1) $(volumes node-2) $(volumes node-3)
        echo "== followed"
        k delete pod a >/dev/null; pod a a; runs a; where a
        claim b 1Mi 'dataSource: {kind: PersistentVolumeClaim, name: a}'
        pod b b 'affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100,
            preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}}]}}'
        runs b; where b; k exec b -- cat /v/f
        echo "== rights"
        for right in 'create pv' 'list pvc' 'create nodes/node-2 --subresource proxy'; do
            kubectl auth can-i $right --as system:node:node-3 --as-group system:nodes 2>/dev/null | cut -c 1-2
        done
        echo "== reclaimed"
        k delete pods a b >/dev/null; $M node stop node-2 --data-dir $D/data >/dev/null; k delete pvc a b >/dev/null
        until_true is 'Released Released' pv '.items[*].status.phase'; volumes node-2
        $M node start node-2 --data-dir $D/data >/dev/null; until_true has_none pv; volumes node-2

        """#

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

    @Test func theKubeletsLinkLeavesAnothersAlone() throws {
        let path = "/tmp/martlet-link-\(UInt64.random(in: 0 ... .max))"
        defer { try? Files.remove(path) }
        let (own, other) = (KubeletLink(path: path, target: "/own"), KubeletLink(path: path, target: "/other"))
        try other.ensure()
        try own.ensure()
        try own.remove()
        #expect(Files.linkTarget(path) == "/other")
        try other.remove()
        #expect(Files.kind(of: path) == nil)
    }
}
