import Testing

/// A cluster whose disk fills up, or that lacks at a later start what it had at the first.
@Suite(.serialized, .isolatedMachine)
struct LostRoomTests {
    /// The store's disk: that of pods and images is the kubelet's to look after.
    @Test func aFullDiskIsToldAndHealsByItself() throws {
        let output = try IsolatedMachine.run(ShellScript.text("LostRoom/a-full-disk-is-told-and-heals-by-itself"))
        #expect(output["health"] == "[-]etcd-readiness failed\nok\nconfigmap/kube-root-ca.crt", "\(output)")
        let state = "the cluster is running (process N), but is not ready: etcd failed: the disk is full"
        #expect(output["up"]?.contains(state) == true, "\(output)")
        let healed = "The cluster is running already (process N) and ready; nothing to do.\nsame pods"
        #expect(output["room"] == "ready\n" + healed, "\(output)")
        #expect(output["start"] == "status 0\nconfigmap/after\nsame pods", "\(output)")
    }

    @Test func lostKeysAreMissedBeforeTheyAreReplaced() throws {
        let output = try IsolatedMachine.run(ShellScript.text("LostRoom/lost-keys-are-missed-before-they-are-replaced"))
        #expect(output["other"] == "secure-port is 6443, not 7443", "\(output)")
        let lost = output["lost"] ?? ""
        #expect(lost.contains("/data/pki/encryption.yaml is missing, and with it the key aesgcm:v1:key-"), "\(output)")
        #expect(lost.contains("/registry/secrets/default/a") && lost.contains("martlet secrets init"), "\(output)")
        #expect(output["restored"] == "Yw==", "\(output)")
        // What the store has of the node is the word of an earlier start.
        #expect(output["no runtime"] == "0", "\(output)")
        #expect(
            output["given up"] == """
                1
                1
                unable to transform key "/registry/secrets/default/a"
                secret "a" deleted from default namespace
                No resources found in default namespace.
                controllers work
                """,
            "\(output)"
        )
    }
}
