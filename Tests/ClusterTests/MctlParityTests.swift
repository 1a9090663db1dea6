import Testing

/// `mctl` beside kubectl, on the command lines of `Scripts/MctlParity/table.sh`.
struct MctlParityTests {
    @Test(.isolatedMachine) func commandLinesHaveTheSameEffect() throws {
        let table = "cat > $D/table <<'TABLE'\n\(ShellScript.text("MctlParity/table"))\nTABLE\n"
        let output = try IsolatedMachine.run(
            "timeout 100 $M up $F --detach --sample >/dev/null\n" + table + ShellScript.text("MctlParity/compare")
        )
        KubectlScript.compare(output, ["differences": ""])
        #expect(output["compared"].flatMap { Int($0) } ?? 0 >= 300)
    }
}
