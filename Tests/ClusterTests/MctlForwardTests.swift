import Foundation
import TestSupport
import Testing

/// `mctl port-forward`, `cp` and `proxy` beside the real kubectl's.
@Suite(.serialized, .isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script"))
struct MctlForwardTests {
    private static let pods = """
        apiVersion: v1
        kind: Pod
        metadata: {name: served, labels: {app: served}}
        spec:
          containers:
          - name: c
            image: martlet.local/hello:1
            command: [sh, -c, 'busybox nc -ll -p 8080 -e busybox cat']
            ports:
            - {name: echo, containerPort: 8080}
            - {name: talk, containerPort: 8081, protocol: UDP}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: served}
        spec:
          selector: {app: served}
          ports:
          - {name: web, port: 80, targetPort: echo}
          - {name: plain, port: 81, targetPort: 8080}
          - {name: talk, port: 82, targetPort: talk, protocol: UDP}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: headless}
        spec: {selector: {app: served}, clusterIP: None, ports: [{name: web, port: 8080}]}
        """

    private static let start =
        MctlStreamTests.start + """
            cat > $D/pods.yaml <<'YAML'
            \(Self.pods)
            YAML
            k apply -f $D/pods.yaml >/dev/null; k wait --for=condition=Ready pod/served --timeout=120s >/dev/null
            until_true listens served
            # Every port is announced, which for ::1 comes last.
            forwards() { [ $(grep -cF 'Forwarding from [::1]' $1) -ge ${ports:-1} ]; }
            # Forwards by either program with the same arguments, sends a line through the first port, and interrupts.
            forward() {
                for program in kubectl $MCTL; do
                    log=$D/log.${program##*/}; rm -f $log
                    timeout 120 $program port-forward "$@" >$log 2>&1 & pid=$!
                    until_true forwards $log
                    port=$(grep -oE 'from 127.0.0.1:[0-9]+' $log | head -1 | cut -d: -f2)
                    echo "$(echo hello | timeout 60 busybox nc 127.0.0.1 ${port:-1})" >>$log
                    # timeout itself takes no interrupt where the shell has begun it in the background.
                    kill -INT $(cat /proc/$pid/task/$pid/children); wait $pid; echo "status $?" >>$log
                    [ "$chosen" ] && sed -i "s/$port/PORT/" $log
                done
                diff $D/log.kubectl $D/log.mctl && cat $D/log.mctl
            }
            # Whoever runs the tests may have had signals ignored, which programs inherit: nobody ignores this one.
            end() { kill -KILL $(cat /proc/$1/task/$1/children) $1; wait $1; } 2>/dev/null
            take() {
                rm -f $D/taken
                python3 -c "import signal,socket
            for f, a in ((socket.AF_INET, '127.0.0.1'), (socket.AF_INET6, '::1')):
                s = socket.socket(f); s.bind((a, $1)); s.listen(); globals()['s' + a] = s
            print('taken', flush=True); signal.pause()" >$D/taken & taken=$!
                until_true grep -q taken $D/taken
            }

            """

    private static let cluster = SharedCluster(
        start: Self.start,
        scripts: [Self.forwarding, Self.copying, Self.proxying]
    )

    private static let forwarding = ShellScript.text("MctlForward/forwarding")

    @Test func portsAreForwarded() throws {
        let output = try Self.cluster.output(of: Self.forwarding)
        let lost = """
            status 1
            Forwarding from 127.0.0.1:18080 -> 81
            Forwarding from [::1]:18080 -> 81
            Handling connection for 18080
            """
        #expect(output["pod"] == Self.session([("127.0.0.1", 18080, 8080), ("[::1]", 18080, 8080)]))
        let two = ["127.0.0.1", "[::1]"].flatMap { [($0, 18080, 8080), ($0, 18081, 8080)] }.sorted { $0.1 < $1.1 }
        #expect(output["name"] == Self.session(two), "\(output["name"] ?? "")")
        #expect(output["service"] == Self.session(two), "\(output["service"] ?? "")")
        #expect(output["headless"] == Self.session([("127.0.0.1", 8080, 8080), ("[::1]", 8080, 8080)]))
        let three = [("127.0.0.1", 18080, 8080), ("192.0.2.1", 18080, 8080), ("[::1]", 18080, 8080)]
        #expect(output["address"] == Self.session(three), "\(output["address"] ?? "")")
        #expect(output["chosen"]?.contains("Forwarding from 127.0.0.1:PORT -> 8080") == true, "\(output)")
        #expect(output["taken"]?.contains("Unable to listen on port 18090: Listeners failed") == true, "\(output)")
        #expect(output["refused"] == "1 1 1 1 1 1 1 1 1 1 1 1", "\(output["refused"] ?? "")")
        let halves = ((output["lost"] ?? "") + "\n").components(separatedBy: "status 1")
        #expect(halves.count == 3 && halves.dropFirst().first == halves.last, "\(output["lost"] ?? "")")
        #expect(output["lost"]?.hasPrefix(lost) == true, "\(output["lost"] ?? "")")
    }

    /// What a session shows in which one line was sent through and back.
    private static func session(_ ports: [(host: String, local: Int, remote: Int)]) -> String {
        let lines = ports.map { "Forwarding from \($0.host):\($0.local) -> \($0.remote)" }
        return (lines + ["Handling connection for \(ports[0].local)", "hello", "status 0"]).joined(separator: "\n")
    }

    private static let copying = """
        mkdir -p $D/tree/sub/deep $D/tree/empty; cd $D
        head -c \(LongTests.size(300_000, long: 3_000_000)) /dev/urandom > tree/big
        echo text > tree/sub/deep/text; echo odd > "tree/sub/ä b"
        ln -s ../big tree/sub/link; chmod 751 tree/sub/deep/text; touch -d @1000000000 tree/big
        long=$(printf 'n%.0s' $(seq 150)); echo long > tree/$long
        k exec pod -- sh -c 'busybox mkdir /k /m; for t in mkdir test; do busybox ln -s busybox /bin/$t; done'
        within() { k exec pod -- sh -c "cd $1 && busybox find . $2 {} + | busybox sort"; }
        list() { within $1 "-exec busybox stat -c '%n %F %a %s'"; }
        sums() { within $1 "-type f -exec busybox sha256sum"; }
        both() {
            timeout 60 kubectl cp "$1" "$(echo "$2" | sed 's#@#/k#')" $3 >out1 2>err1; s1=$?
            timeout 60 $MCTL cp "$1" "$(echo "$2" | sed 's#@#/m#')" $3 >out2 2>err2; s2=$?
            sed -i 's#/m#/k#g' out2 err2
            # On a busy machine kubectl may notice that its connection was closed, and logs that.
            sed -i '/websocket: close sent/d' err1
            cmp -s out1 out2 && cmp -s err1 err2 && [ $s1 = $s2 ] && tried="$tried $s1" && return
            echo "$*: status $s1 and $s2"; diff out1 out2; diff err1 err2
        }
        echo "== to"
        both tree pod:@
        both tree/ pod:@/renamed
        both tree/big pod:@/file
        both tree/big default/pod:@/
        both tree/sub/deep/text pod:@/plain --no-preserve
        both tree/big two-pods:@/x
        both tree/big pod:@/none/x
        both nothing pod:@/x
        diff <(list /k) <(list /m) && echo $tried; tried=
        sums /m >sums
        sums /k | diff - sums
        wc -l <sums
        echo "== from"
        mkdir k m
        from() {
            (cd k && timeout 60 kubectl cp "$@" >../out1 2>../err1); s1=$?
            (cd m && timeout 60 $MCTL cp "$@" >../out2 2>../err2); s2=$?
            sed -i 's/kubectl/mctl/g; /websocket: close sent/d' out1 err1
            cmp -s out1 out2 && cmp -s err1 err2 && [ $s1 = $s2 ] && tried="$tried $s1" && return
            echo "$*: status $s1 and $s2"; diff out1 out2; diff err1 err2
        }
        from pod:/m/tree tree
        from pod:/m/file file
        from pod:m/file relative
        from pod:m/file .
        from pod:m/file /proc/none/file
        from -c nope pod:/m/file x
        from nopod:/m/file x
        from two:/etc two
        from --retries=2 pod:/m/file retried
        diff -r k m && echo $tried; tried=
        find m/tree | sort | sed "s/nnn*/long/"
        cmp tree/big m/file && cmp tree/big m/tree/big && cmp tree/big m/retried && echo whole
        echo "== refused"
        try cp; try cp a; try cp a b; try cp a:b c:d; try cp :a b; try cp a/b/c:d e; try cp "" a:b; try cp a: b
        echo $tried
        """

    @Test func filesAreCopied() throws {
        let output = try Self.cluster.output(of: Self.copying)
        let expected = [
            "to": "0 0 0 0 0 1 1 1\n11",
            "from": """
            0 0 0 1 1 1 1 1 0
            m/tree
            m/tree/big
            m/tree/empty
            m/tree/long
            m/tree/sub
            m/tree/sub/deep
            m/tree/sub/deep/text
            m/tree/sub/ä b
            whole
            """,
            "refused": "1 1 1 1 1 1 1 1",
        ]
        KubectlScript.compare(output, expected)
    }

    private static let proxying = ShellScript.text("MctlForward/proxying")

    @Test func requestsAreProxied() throws {
        let output = try Self.cluster.output(of: Self.proxying)
        let expected = [
            "plain": "same", "prefixed": "same", "socket": "Starting to serve on /socket\n700\nok",
            "refused": "1 1",
        ]
        KubectlScript.compare(output, expected)
    }
}
