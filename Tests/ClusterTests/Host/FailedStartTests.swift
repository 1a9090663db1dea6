import Testing

/// What `martlet up` and `martlet reset` say and do on machines where something is in the way. No cluster runs.
@Suite(.isolatedMachine)
struct FailedStartTests {
    @Test func whatIsInTheWayIsNamed() throws {
        let output = try IsolatedMachine.run(ShellScript.text("FailedStart/what-is-in-the-way-is-named"))
        let shim = "the shim containerd-shim-martlet-v1 is missing: it belongs beside martlet, or into /usr/local/bin"
        let port = "port 6443 is taken by busybox (process N)"
        for (section, text) in [
            ("shim", shim), ("port", "\(port): end it, or choose another with --secure-port"), ("alone", port),
            ("address", "--node-ip: 192.0.2.77 is not an address of this machine"),
            ("disk", "/small/store is full: 20 MiB are free, and 64 are needed"),
            ("kubeconfig", "/diary is not a kubeconfig: move it away"),
            ("directory", "/home holds what is not Martlet's (thesis)"),
        ] {
            #expect(output[section]?.contains(text) == true, "== \(section)\n\(output[section] ?? "")")
            #expect(output[section]?.contains("status 0") == false)
        }
        #expect(output["kubeconfig"]?.hasSuffix("status 1\ndiary") == true)
        // Nothing was begun.
        #expect(output["left"] == "alone\nbin\ndiary\nhome\nsmall")
    }

    @Test func onlyWhatIsMartletsIsRemoved() throws {
        let output = try IsolatedMachine.run(
            """
            reset() { timeout 60 $M reset --state-dir $D/state "$@" 2>&1; echo "status $?"; }
            echo "== foreign"; mkdir $D/home; echo thesis > $D/home/thesis; reset --data-dir $D/home; cat $D/home/thesis
            mkdir $D/disk; mount -t tmpfs tmpfs $D/disk; mkdir -p $D/disk/pki $D/disk/store; touch $D/disk/pki/ca.key
            echo "== asked"
            script -qec "$M reset --state-dir $D/state --data-dir $D/disk" /dev/null <<<n; ls $D/disk
            echo "== disk"; reset --data-dir $D/disk; ls -A $D/disk; mountpoint $D/disk
            """
        )
        #expect(output["foreign"]?.contains("/home is not Martlet's: it has no file .martlet") == true, "\(output)")
        #expect(output["foreign"]?.hasSuffix("status 1\nthesis") == true, "\(output)")
        #expect(output["asked"]?.contains("Are you sure you want to proceed? [y/N]: ") == true, "\(output)")
        #expect(output["asked"]?.hasSuffix("pki\nstore") == true, "\(output)")
        let disk = output["disk"] ?? ""
        #expect(disk.contains("/disk is a mount point: nothing of the cluster is left in it"), "\(output)")
        #expect(disk.contains("status 0\n/") && disk.hasSuffix("/disk is a mountpoint"), "\(output)")
    }
}
