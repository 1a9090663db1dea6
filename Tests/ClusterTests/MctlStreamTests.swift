import TestSupport
import Testing

/// `mctl`'s commands that carry streams, beside the real kubectl's: the same output, the same errors, the same status.
@Suite(.serialized)
struct MctlStreamTests {
    /// `try COMMAND…` runs a command by either and says where they differ; ids of one run count for nothing.
    static let start =
        StreamTests.start + ShellScript.text("MctlStream/start")

    @Test(.isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script")) func commandsRun() throws {
        let output = try IsolatedMachine.run(
            Self.start + """
                cat > $D/two.yaml <<'YAML'
                \(Self.two)
                YAML
                k apply -f $D/two.yaml >/dev/null; k create configmap cm >/dev/null
                k run done --image=martlet.local/hello:1 --restart=Never --command -- sh -c 'exit 0' >/dev/null
                k create service clusterip bare --tcp=80 >/dev/null
                k patch svc bare --type=json -p '[{"op":"remove","path":"/spec/selector"}]' >/dev/null
                k wait --for=jsonpath='{.status.phase}'=Succeeded pod/done --timeout=120s >/dev/null
                k wait --for=condition=Ready pod/two --timeout=120s >/dev/null
                echo "== exec"
                try exec pod -- sh -c 'echo out; echo err >&2; exit 7'
                try exec pod -- /nope
                try exec pod -c nope -- true
                try exec nopod -- true
                try exec -n nope pod -- true
                try exec -it pod -- tty
                try exec -itq pod -- cat
                try exec deploy/hello -- hostname
                try exec svc/hello -- hostname
                try exec svc/bare -- hostname
                try exec cm/cm -- hostname
                try exec foo/bar -- hostname
                try exec a/b/c -- hostname
                try exec two -- hostname
                try exec -q two -- hostname
                try exec two -c b -- hostname
                try exec done -- hostname
                try exec pod
                try exec
                try exec pod ls
                try exec -f $D/two.yaml -- hostname
                try exec --pod-running-timeout=0s pod -- true
                try exec --pod-running-timeout=x pod -- true
                echo $tried; tried=
                echo "== attach"
                try attach done
                try attach nopod
                try attach two -c nope
                try attach cm/cm
                try attach a b c
                try attach
                try attach pod nopod
                echo $tried; tried=
                echo "== logs"
                k exec pod -- sh -c 'printf "caf\\351 \\377\\376\\n" > /proc/1/fd/1'
                logged() { k logs pod | grep caf; }; until_true logged
                try logs pod
                try logs deploy/hello
                try logs cm/cm
                try logs nopod
                echo $tried; tried=
                echo "== kubeconfig"
                named() { kubectl config view -o jsonpath="{.contexts[0].$1}"; }
                printf 'contexts: [{name: other, context: {cluster: "%s", user: "%s", namespace: kube-system}}]\\n' \
                    "$(named context.cluster)" "$(named context.user)" > $D/other
                printf 'current-context: other\\nusers: [{name: "%s", user: {token: nobody}}]\\n' \
                    "$(named context.user)" > $D/third
                own=$KUBECONFIG
                for KUBECONFIG in $D/other:$own $own:$D/other $own:$D/other:$D/third \
                    $D/other:$own:$D/third :$own: $own:$own; do
                    try get pods -o name
                    try get pods -o name --context=other
                    try get configmaps -o json --context=other -l none=such
                    try get pods -o name --context=nope
                done
                KUBECONFIG=$own
                echo $tried; tried=
                echo "== bytes"
                head -c \(StreamTests.sizeBytes) /dev/urandom > $D/big; sum=$(sha256sum < $D/big)
                echo typed | m exec -i pod -- cat
                [ "$(timeout 60 $MCTL exec -i pod -- cat < $D/big | sha256sum)" = "$sum" ] && echo same
                [ "$(timeout 60 $MCTL exec -i pod -- sha256sum < $D/big)" = "$sum" ] && echo same
                (read first; echo "first $first"; timeout 60 $MCTL exec -i pod -- cat) < <(echo one; echo two)
                """
        )
        let expected = [
            "exec": "7 1 1 1 1 1 0 0 0 1 1 1 1 0 0 0 1 1 1 1 0 1 1",
            "attach": "1 1 1 1 1 1 1",
            "logs": "0 0 1 1",
            "kubeconfig": "0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 1 1 1 0 1 1 1",
            "bytes": "typed\nsame\nsame\nfirst one\ntwo",
        ]
        KubectlScript.compare(output, expected)
    }

    @Test(.isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script")) func terminalsAreHandedOver() throws {
        let output = try IsolatedMachine.run(
            Self.start + """
                cat > $D/two.yaml <<'YAML'
                \(Self.two)
                YAML
                k apply -f $D/two.yaml >/dev/null; k wait --for=condition=Ready pod/two --timeout=120s >/dev/null
                cat > $D/terminal.py <<'PY'
                \(Self.terminal)
                PY
                # Each session ends the container that it attaches to.
                restarts=0; runs() {
                    k get pod two -o jsonpath='{range .status.containerStatuses[0]}{.restartCount} {.state}{end}' |
                        grep "^$restarts ..running"
                }
                for program in kubectl $MCTL; do
                    echo "== exec ${program##*/}"
                    timeout 60 python3 $D/terminal.py exec $program
                    echo "== attach ${program##*/}"
                    until_true runs; restarts=$((restarts + 1))
                    timeout 60 python3 $D/terminal.py attach $program | sed s/kubectl/mctl/
                done
                """
        )
        let exec = """
            40 100
            raw
            50 120
            command terminated with exit code 3
            status 3
            as before
            """
        let attach = """
            If you don't see a command prompt, try pressing enter.
            got typed
            Session ended, resume using 'mctl attach two -c a -i -t' command when the pod is running
            status 0
            as before
            """
        let expected = ["exec kubectl": exec, "exec mctl": exec, "attach kubectl": attach, "attach mctl": attach]
        KubectlScript.compare(output, expected)
    }

    static let two = """
        apiVersion: v1
        kind: Pod
        metadata: {name: two}
        spec:
          initContainers: [{name: i, image: "martlet.local/hello:1", command: [sh, -c, "true"]}]
          containers:
          - name: a
            image: "martlet.local/hello:1"
            command: [sh, -c, "while read x; do [ $x = end ] && exit 0; [ $x ] && echo got $x; done"]
            stdin: true
            tty: true
          - {name: b, image: "martlet.local/hello:1", command: [sh, -c, "while true; do sleep 1; done"]}
        """

    /// Somebody at a terminal: its size changes while a command runs; what it is like at the end is compared.
    private static let terminal = """
        import fcntl, os, pty, re, signal, struct, subprocess, sys, termios
        what, program = sys.argv[1:3]
        master, slave = pty.openpty()
        def size(rows, columns): fcntl.ioctl(master, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))
        size(40, 100)
        before = termios.tcgetattr(slave)
        script = "while read x; do [ $x = size ] && stty size; [ $x = end ] && exit 3; done"
        arguments = {"exec": ["exec", "-it", "pod", "--", "sh", "-c", script],
            "attach": ["attach", "-it", "two", "-c", "a"]}[what]
        def lead(): os.setsid(); fcntl.ioctl(0, termios.TIOCSCTTY, 0)
        child = subprocess.Popen([program] + arguments, stdin=slave, stdout=slave, stderr=slave, preexec_fn=lead)
        seen = ""
        def read(): return os.read(master, 1000).decode().replace("\\r", "")
        def until(text):
            global seen
            while text not in seen: seen += read()
            kept, _, seen = seen.partition(text)
            for line in kept.split("\\n"):
                # What was typed comes back, and a shell may show it anew.
                if line and line not in ["size", "typed", "end"]: print(line)
            print(text)
        def ask(wanted):
            # A size travels beside the input: ask until it is there, once an answer. Of none busybox says that its
            # standard input is wrong.
            answer = None
            while not answer or answer[1] != wanted:
                os.write(master, b"size\\r")
                seen = ""
                while not (answer := re.search("([0-9]+ [0-9]+|standard input)\\n", seen)): seen += read()
            print(answer[1], flush=True)
        if what == "exec":
            ask("40 100")
            print("raw" if not termios.tcgetattr(slave)[3] & termios.ICANON else "lines")
            size(50, 120)
            os.kill(child.pid, signal.SIGWINCH)
            ask("50 120")
            os.write(master, b"end\\r")
            while "exit code 3" not in seen: seen += read()
            print(re.search("command terminated.*", seen)[0])
        else:
            until("If you don't see a command prompt, try pressing enter.")
            os.write(master, b"typed\\r")
            while "got typed" not in seen: seen += read()
            print("got typed")
            os.write(master, b"\\rend\\r")
            while "is running" not in seen: seen += read()
            print(re.search("Session ended.*", seen)[0])
        print("status", child.wait())
        print("as before" if termios.tcgetattr(slave) == before else "changed")
        """
}
