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
            Self.start + ShellScript.text("Crash/a-trap-in-a-controller-the-scheduler-or-the-kubelet-is-survived")
        )
        KubectlScript.compare(
            output,
            [
                "controller": """
                deployment.apps/trap created
                reported twice
                deployment.apps/good condition met
                deployment.apps "trap" deleted from default namespace
                """,
                "scheduler": """
                pod/unplaced created
                reported twice
                pod/running condition met
                pod "unplaced" deleted from default namespace
                same node process
                """,
                "kubelet": """
                pod/running annotated
                reported twice
                pod/other condition met
                same container
                pod "running" deleted from default namespace
                """,
                "loop": "pod/looping created\nreported twice\n2\npod/last condition met",
                "afterwards": "same API server\nsame pods\n8\n8",
            ]
        )
    }

    @Test func eachProcessIsRestartedAloneAndTheQuarantineOutlivesThemAll() throws {
        let output = try IsolatedMachine.run(
            Self.start + ShellScript.text("Crash/each-process-is-restarted-alone-and-the-quarantine-outlives-them-all")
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
