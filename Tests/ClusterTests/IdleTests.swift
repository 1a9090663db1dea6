import Testing

/// The cost of a cluster that has nothing to do, counted in wake-ups: its threads' voluntary context switches.
struct IdleTests {
    /// Periodic work shares ticks that are five seconds apart. Between them little but Dispatch's monitor wakes up,
    /// once a second, while one sleep of a task costs about five wake-ups: a part that polls leaves no second quiet.
    /// About half of all seconds are, so three in two minutes are found on any machine.
    @Test(.enabled(if: IsolatedMachine.obstacle == nil)) func nothingPollsBetweenTicks() throws {
        let output = try IsolatedMachine.run(
            """
            echo "== up"; timeout 100 $M up $F --detach >/dev/null; echo "status $?"
            pid=$(cat $D/state/martlet.pid)
            switches() { grep -s ^voluntary_ctxt_switches /proc/$pid/task/*/status; }
            echo "== wake-ups"
            quiet=0
            for second in $(seq 120); do
                switches >$D/before; sleep 1; switches >$D/after
                # By thread, for one that ends takes its count with it.
                count=$(awk 'NR == FNR { old[$1] = $2; next } { sum += $2 - old[$1] } END { print sum }' \\
                    $D/before $D/after)
                echo -n "$count "
                [ "$count" -le 5 ] && [ $((++quiet)) = 3 ] && break
            done
            echo; echo "== quiet seconds"; echo $quiet
            """
        )
        #expect(output["up"] == "status 0")
        #expect(output["quiet seconds"] == "3", "\(output)")
    }
}
