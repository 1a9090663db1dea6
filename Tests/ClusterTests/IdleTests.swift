import Testing

/// The cost of a cluster that has nothing to do, counted in wake-ups (voluntary context switches) and in pages.
struct IdleTests {
    /// Periodic work shares ticks that are five seconds apart. Between them little but Dispatch's monitor wakes up,
    /// once a second in each of three processes, while one sleep of a task costs about five wake-ups: a part that polls
    /// leaves no second quiet.
    /// About half of all seconds are, so three in two minutes are found on any machine.
    @Test(.isolatedMachine) func nothingPollsBetweenTicks() throws {
        let output = try IsolatedMachine.run(ShellScript.text("Idle/nothing-polls-between-ticks"))
        #expect(output["up"] == "status 0")
        #expect(output["quiet seconds"] == "3", "\(output)")
    }

    /// Leader elections and the API server's own lease used to write twice a second. Each write is one in the store's
    /// log, so its index counts them.
    @Test(.isolatedMachine) func theOnlyControlPlaneSeldomWritesToItsStore() throws {
        let output = try IsolatedMachine.run(ShellScript.text("Idle/the-only-control-plane-seldom-writes"))
        #expect(output["quiet"] == "status 0", "\(output)")
    }

    /// Memory that is the processes' own, in KiB. That of its code depends on the build: `make bench` has it.
    @Test(.isolatedMachine) func anIdleClusterAndIdleWatchesHoldLittleMemory() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("Idle/an-idle-cluster-and-idle-watches-hold-little-memory")
        )
        #expect(output["watches"] == "500")
        let idle = try #require(output["idle"].flatMap { Int($0) })
        let watched = try #require(output["watched"].flatMap { Int($0) })
        #expect(idle < 36 << 10)
        #expect((watched - idle) / 500 < 56)
    }
}
