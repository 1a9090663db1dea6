import Testing

/// The cost of a cluster that has nothing to do, counted in wake-ups (voluntary context switches) and in pages.
struct IdleTests {
    /// Periodic work shares ticks that are five seconds apart. Between them little but Dispatch's monitor wakes up,
    /// once a second in each of three processes, while one sleep of a task costs about five wake-ups: a part that polls
    /// leaves no second quiet.
    /// About half of all seconds are, so three in two minutes are found on any machine.
    @Test(.isolatedMachine) func nothingPollsBetweenTicks() throws {
        let output = try IsolatedMachine.run(
            """
            echo "== up"; timeout 100 $M up $F --detach >/dev/null; echo "status $?"
            pids=$(pgrep -f "up --data-dir $D/")
            switches() { for pid in $pids; do grep -sH ^voluntary_ctxt_switches /proc/$pid/task/*/status; done; }
            echo "== wake-ups"
            quiet=0
            for second in $(seq 120); do
                switches >$D/before; sleep 1; switches >$D/after
                # By thread, for one that ends takes its count with it.
                count=$(awk 'NR == FNR { old[$1] = $2; next } { sum += $2 - old[$1] } END { print sum }' \\
                    $D/before $D/after)
                echo -n "$count "
                [ "$count" -le 7 ] && [ $((++quiet)) = 3 ] && break
            done
            echo; echo "== quiet seconds"; echo $quiet
            """
        )
        #expect(output["up"] == "status 0")
        #expect(output["quiet seconds"] == "3", "\(output)")
    }

    /// Memory that is the processes' own, in KiB. That of its code depends on the build: `make bench` has it.
    @Test(.isolatedMachine) func anIdleClusterAndIdleWatchesHoldLittleMemory() throws {
        let output = try IsolatedMachine.run(
            """
            timeout 100 $M up $F --detach >/dev/null
            pids=$(pgrep -f "up --data-dir $D/")
            # Without transparent huge pages, of which a machine may give one to each thread, and each core's threads.
            memory() {
                awk -v cores=$(nproc) '/^Pss_(Anon|Shmem)/ { all += $2 } /^AnonHugePages/ { all -= $2 }
                    END { print all - 3 * 256 * cores }' $(printf '/proc/%s/smaps_rollup ' $pids)
            }
            echo "== idle"; memory
            pki=$D/data/pki url="https://127.0.0.1:6443/api/v1/namespaces/default/services?watch=1&n=[1-100]"
            for client in 1 2 3 4 5; do
                curl --no-buffer --parallel --parallel-max 100 --cacert $pki/ca.crt --cert $pki/admin.crt \\
                    --key $pki/admin.key "$url" > $D/watch$client 2>/dev/null &
            done
            until_true eval '[ $(cat $D/watch? | wc -l) = 500 ]'
            echo "== watches"; cat $D/watch? | wc -l
            echo "== watched"; memory
            """
        )
        #expect(output["watches"] == "500")
        let idle = try #require(output["idle"].flatMap { Int($0) })
        let watched = try #require(output["watched"].flatMap { Int($0) })
        #expect(idle < 36 << 10)
        #expect((watched - idle) / 500 < 56)
    }
}
