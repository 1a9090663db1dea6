import TestSupport
import Testing

/// A cluster whose processes crash. The traps are the fail points of `GuardedWork`, which only a debug build has.
@Suite(.serialized, .isolatedMachine)
struct CrashTests {
    private static let start = #"""
        export MARTLET_FAIL_POINTS=1
        timeout 100 $M up $F --detach --sample >/dev/null || cat $D/state/martlet.log
        pid() { pgrep -x martlet-$1; }
        answers() { curl -sf -m 5 192.0.2.1:30080; }
        pods() { kubectl get pods -l app=hello -o custom-columns=N:.metadata.uid,P:.status.phase,R:..restartCount; }
        reports() { ls $D/data/crashes/*.txt 2>/dev/null | wc -l; }
        before=$(pods)

        """#

    @Test func aTrapInAControllerTheSchedulerOrTheKubeletIsSurvived() throws {
        let output = try IsolatedMachine.run(
            Self.start + #"""
                api=$(pid api) node=$(pid node) image=--image=martlet.local/hello:1
                skipped() { k get events --field-selector type=Warning,reason=SkippedAfterCrashes | grep " $1 "; }
                # Each crash is reported with its object and the function that trapped.
                blamed() { grep -l "^object: $1 default/$2 (UID .*) in $3$" $D/data/crashes/* | xargs grep -l $4; }
                twice() { [ $(blamed "$@" | wc -l) = 2 ]; }
                reported() { until_true twice "$@" && echo reported twice || cat $D/data/crashes/*.txt; }
                runs() { k run $1 $image >/dev/null; k wait pod/$1 --for=condition=Ready --timeout=120s; }
                sleeps() { pgrep -fx '[/a-z ]*sleep 1234'; }

                echo "== controller"
                k create deployment trap $image --dry-run=client -o yaml |
                    k annotate --local -f - martlet.io/fail-point=deployment-controller -o yaml | k create -f -
                until_true skipped deployment/trap; reported Deployment trap deployment-controller ControllerRunner
                k create deployment good $image >/dev/null; k wait deploy/good --for=condition=Available --timeout=120s
                k delete deployment trap

                echo "== scheduler"
                k run unplaced $image --annotations martlet.io/fail-point=scheduler
                until_true skipped pod/unplaced; reported Pod unplaced scheduler SchedulerMachine
                k run running $image --command -- sh -c 'exec sleep 1234' >/dev/null
                k wait pod/running --for=condition=Ready --timeout=120s
                k delete pod unplaced; [ $node = $(pid node) ] && echo same node process

                echo "== kubelet"
                until_true sleeps; container=$(sleeps)
                k annotate pod running martlet.io/fail-point=kubelet
                until_true skipped pod/running; reported Pod running kubelet PodRunner
                runs other; [ "$container" = "$(sleeps)" ] && echo same container
                k delete pod running --grace-period=1; sleeps

                echo "== loop"
                k run looping $image --annotations martlet.io/endless-loop=scheduler
                # The signal comes at any instruction, and not from every one can the stack be unwound.
                until_true skipped pod/looping; reported Pod looping scheduler backtrace
                grep -l '^cause: .*CPU time limit exceeded' $D/data/crashes/*.txt | wc -l
                runs last

                echo "== afterwards"
                [ $api = $(pid api) ] && echo same API server
                diff <(echo "$before") <(pods) && answers >/dev/null && echo same pods
                reports; grep -c 'process crashed' $D/state/martlet.log
                """#
        )
        KubectlScript.compare(
            output,
            [
                "controller": """
                deployment.apps/trap created
                reported twice
                deployment.apps/good condition met
                deployment.apps "trap" deleted
                """,
                "scheduler": """
                pod/unplaced created
                reported twice
                pod/running condition met
                pod "unplaced" deleted
                same node process
                """,
                "kubelet": """
                pod/running annotated
                reported twice
                pod/other condition met
                same container
                pod "running" deleted
                """,
                "loop": "pod/looping created\nreported twice\n2\npod/last condition met",
                "afterwards": "same API server\nsame pods\n8\n8",
            ]
        )
    }

    @Test func eachProcessIsRestartedAloneAndTheQuarantineOutlivesThemAll() throws {
        let output = try IsolatedMachine.run(
            Self.start + #"""
                echo "== killed"
                is_back() { local new=$(pid $1); [ -n "$new" ] && [ $new != $2 ]; }
                for role in api ctrl node; do
                    others() { pgrep -f "up --data-dir $D/" | grep -vx "$(pid $role)"; }
                    old=$(pid $role) were=$(others); kill -9 $old
                    until_true is_back $role $old && [ "$were" = "$(others)" ] && echo $role
                    until_true kubectl get --raw /livez
                done
                grep -l '^cause: signal 9 ' $D/data/crashes/*.txt | wc -l
                echo "== health"
                k get --raw /readyz/component/node-process | grep -o 'its process was ended by signal 9'

                echo "== events"
                events() { k get events --field-selector involvedObject.kind=Node,reason=ProcessCrashed; }
                announced() { [ $(events | grep -c 'was restarted after signal 9 (Killed)') = 3 ]; }
                until_true announced && echo three

                echo "== skipped"
                k annotate service hello martlet.io/fail-point=proxy
                skips() { [ $(grep -c 'Service default/hello.*skipping an object' $D/state/martlet.log) = $1 ]; }
                until_true skips 1; reports
                kill -9 $(cat $D/state/martlet.pid); until_true flock -n $D/state/martlet.pid true
                timeout 100 $M up $F --detach >/dev/null; until_true skips 2; reports
                k annotate service hello martlet.io/fail-point-
                until_true answers && diff <(echo "$before") <(pods) && echo same pods
                """#
        )
        KubectlScript.compare(
            output,
            [
                "killed": "api\nctrl\nnode\n3",
                "health": "its process was ended by signal 9",
                "events": "three",
                "skipped": "service/hello annotated\n5\n5\nservice/hello annotated\nsame pods",
            ]
        )
    }

    @Test(.long) func aProcessThatHangsIsRestarted() throws {
        let output = try IsolatedMachine.run(
            Self.start + #"""
                echo "== hung"
                old=$(pid api) node=$(pid node); kill -STOP $old
                timeout 300 tail --pid $old -f /dev/null; until_true kubectl get --raw /livez
                grep -h '^cause:' $D/data/crashes/*.txt; [ $node = $(pid node) ] && echo same node process
                """#
        )
        KubectlScript.compare(output, ["hung": "cause: no heartbeat for 120 seconds\nsame node process"])
    }
}
