import Testing

/// A cluster whose disk fills up, or that lacks at a later start what it had at the first.
@Suite(.serialized, .isolatedMachine)
struct LostRoomTests {
    /// The store's disk: that of pods and images is the kubelet's to look after.
    @Test func aFullDiskIsToldAndHealsByItself() throws {
        let output = try IsolatedMachine.run(
            """
            mkdir -p $D/data/store; mount -t tmpfs -o size=128m tmpfs $D/data/store
            timeout 100 $M up $F --detach --sample >/dev/null || cat $D/state/martlet.log
            pods() { kubectl get pods -o custom-columns=N:.metadata.name,P:.status.phase,R:..restartCount; }
            before=$(pods); process=$(cat $D/state/martlet.pid)
            head -c 700000 /dev/zero | tr '\\0' x >$D/large
            # The store makes room for itself where it can: this goes on until it cannot.
            n=0; fill() {
                cat /dev/zero >>$D/data/store/filler; n=$((n + 1))
                timeout 10 kubectl create configmap c$n --from-file=$D/large
            }
            ready() { seen=$(timeout 60 kubectl get --raw /readyz 2>&1); [ "$seen" = ok ]; }
            full() { fill; ! ready; }; until_true full
            echo "== health"; grep -oE '\\[-\\]etcd[a-z-]* failed' <<<"$seen"
            kubectl get --raw /livez; echo; k get configmap kube-root-ca.crt -o name
            told() { fill; timeout 60 $M up $F --detach >$D/told 2>&1; grep 'is full' $D/told; }; until_true told
            echo "== up"; sed "s/$process/N/" $D/told
            echo "== room"; rm $D/data/store/filler; until_true ready && echo ready
            until_true kubectl create configmap after
            timeout 60 $M up $F --detach 2>&1 | sed "s/$process/N/"
            same() { [ "$(pods)" = "$before" ]; }; until_true same && echo same pods
            echo "== start"; fill >/dev/null 2>&1; kill -9 $process
            until_true flock -n $D/state/martlet.pid true
            timeout 100 $M up $F --detach >$D/start 2>&1 & start=$!
            until_true grep Starting $D/start; rm $D/data/store/filler; wait $start; echo "status $?"
            k get configmap after -o name; until_true same && echo same pods
            """
        )
        #expect(output["health"] == "[-]etcd-readiness failed\nok\nconfigmap/kube-root-ca.crt", "\(output)")
        let state = "the cluster is running (process N), but is not ready: etcd failed: the disk is full"
        #expect(output["up"]?.contains(state) == true, "\(output)")
        let healed = "The cluster is running already (process N) and ready; nothing to do.\nsame pods"
        #expect(output["room"] == "ready\n" + healed, "\(output)")
        #expect(output["start"] == "status 0\nconfigmap/after\nsame pods", "\(output)")
    }

    @Test func lostKeysAreMissedBeforeTheyAreReplaced() throws {
        let output = try IsolatedMachine.run(
            """
            up() { timeout 100 $M up $F --detach "$@" 2>&1; }
            stop() { kill $(cat $D/state/martlet.pid) 2>/dev/null; until_true flock -n $D/state/martlet.pid true; }
            up >/dev/null; kubectl create secret generic a --from-literal=b=c >/dev/null
            echo "== other"; up --secure-port 7443 | grep -o 'secure-port is.*'
            stop; keys=$D/data/pki/encryption.yaml; mv $keys $D/saved
            echo "== lost"; up; ls $keys 2>/dev/null
            echo "== restored"; cp $D/saved $keys; up >/dev/null; k get secret a -o jsonpath={.data.b}; echo
            stop; rm -f $D/state/runtime.sock; mkdir -p $D/state/runtime.sock/in-the-way
            echo "== no runtime"; timeout 5 $M up $F --detach 2>&1 | grep -c "Ready after"
            stop; rm -r $D/state/runtime.sock $keys
            echo "== given up"; $M secrets init $F | grep -c made; up | grep -c Ready
            k get secrets | grep -o 'unable to transform key "/registry/secrets/default/a"'
            k delete secret a; k get secrets
            k create deployment d --image=martlet.local/none:1 >/dev/null
            made() { kubectl get pods -o name | grep -q pod/d; }; until_true made && echo controllers work
            """
        )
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
                secret "a" deleted
                No resources found in default namespace.
                controllers work
                """,
            "\(output)"
        )
    }
}
