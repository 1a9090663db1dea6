# shellcheck shell=bash
# The functions of the transcripts about mctl.

# client ARGUMENT...: runs $client, which is mctl or kubectl, under the name kubectl. The lines of its standard error
# come last, after "! ". Its output is masked, unless it goes to a pipe or into a file of the test.
client() {
    local file=$D.harness/client-$BASHPID status
    (exec -a kubectl $client "$@") > $file.out 2> $file.err
    status=$?
    if [ /dev/stdout -ef $harness_output ]; then masked < $file.out; else cat $file.out; fi
    # On a busy machine kubectl may notice that its WebSocket was closed, and logs that.
    [ ! -s $file.err ] || masked < $file.err | sed '/websocket: close sent/d; s/^/! /' >&2
    return $status
}

# masked: copies its input without what differs between any two runs.
masked() { LC_ALL=C sed -zE -f $HERE/masks.sed; }

# preview ARGUMENT...: prints what a command would send.
preview() { client --dry-run=client -o yaml "$@"; }

# like_kubectl ARGUMENT...: compares with kubectl at once. It is for answers that change with the server or the machine.
like_kubectl() { diff <(client=kubectl client "$@" 2>&1; echo "status $?") <(client "$@" 2>&1; echo "status $?"); }

# stored OBJECT FILTER: prints a part of what the server has.
stored() { kubectl get $1 --show-managed-fields -o json | jq -cS "$2" | masked; }

# use_files: copies the manifests and plugins of `files` into the test's directory, and lets a pipeline fail with any
# of its commands.
use_files() { cp -r $HERE/files/. . && PATH=$PWD/bin:$PATH && set -o pipefail; }

# serve_files: serves the test's directory at port 8099.
serve_files() {
    busybox httpd -f -p 127.0.0.1:8099 &
    until_true curl -f http://127.0.0.1:8099/web.yaml
}

# define_cats: adds the custom resource Cat.
define_cats() { apply < $HERE/cats.yaml && until_true mctl explain cats.spec; }

# make_certificate: writes the files `certificate` and `key`.
make_certificate() {
    quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a \
        -keyout key -out certificate
}

# naming FILE...: copies its input with the names of the files in place of their contents in Base64.
naming() {
    local file
    sed -f <(for file; do echo "s|$(base64 -w 0 $file)|<${file##*/}>|"; done)
}

# in_background ARGUMENT...: starts $client as the process $background, which writes the files `out` and `errors`.
in_background() {
    : > out
    # The shell lets its background jobs ignore an interrupt.
    env --default-signal=INT $client "$@" >> out 2> errors &
    background=$!
}

# end PROCESS: kills a background job without the shell's notice.
end() { kill -KILL $1 && ! wait $1; } 2> /dev/null

# forward COUNT ARGUMENT...: forwards COUNT ports, sends a line through the first and back, and interrupts the client.
forward() {
    in_background port-forward "${@:2}"
    # Of the addresses of a port, ::1 is announced last.
    until_true awk "/from .::1/ { count++ } END { exit count < $1 }" out || return
    local port=$(sed -En '1s/.*:([0-9]+) -> .*/\1/p' out)
    echo hello | timeout 60 busybox nc 127.0.0.1 $port >> out || return
    kill -INT $background && wait $background && cat out && sed 's/^/! /' errors
}

# proxied PATH [FLAG...]: prints the body, the status and the content type of the answer of the proxy at port 8001.
proxied() { curl -sS -m 60 -w '%{http_code} %{content_type}\n' "http://127.0.0.1:8001$1" "${@:2}"; }

# fields POD: prints the labels, the annotations and the spec of a pod, with a line for each field of a container.
fields() {
    kubectl get $1 -o json | jq -r '(.metadata | {labels, annotations}) + .spec | to_entries[] | select(.value != null)
        | if .key | test("ontainers$") then .key as $list | .value | to_entries[] | .key as $index
            | .value | to_entries[] | .key = "\($list)[\($index)].\(.key)" else . end
        | "\(.key): \(.value | tojson)"' | masked
}

# changed_fields POD: prints how the fields of a pod differ from those in the file `original`.
changed_fields() {
    diff --unchanged-line-format= --old-line-format='- %L' --new-line-format='+ %L' original <(fields $1)
    [ $? = 1 ]
}

# node_debugger CONTAINER: prints the fields of the pod that begins with this container. kubectl 1.34 sets no labels.
node_debugger() {
    fields pod/$(kubectl get pods -o jsonpath="{.items[?(@.spec.containers[0].name=='$1')].metadata.name}") |
        grep -v ^labels
}

# changes ARGUMENT...: `mctl history` without the revisions and the ages, and with single spaces.
changes() { mctl history "$@" > table && sed -E 's/^[0-9]+ +[0-9ms]+ +//; s/ +/ /g' table; }

# revision OBJECT: prints the revision of an object's last change.
revision() { kubectl get $1 -o 'jsonpath={.metadata.resourceVersion}'; }

# completions LINE: prints what bash would offer at the end of a line, once mctl's completion is loaded.
completions() {
    COMP_LINE=$1 COMP_POINT=${#1} __start_mctl
    echo "${COMPREPLY[*]}"
}

# causes ARGUMENT...: prints each object about which `mctl why` complains, with the deepest reasons.
causes() {
    mctl why "$@" -o json | jq -r '.causes[] | "\(.object) \(recurse(.causes[]) | select(.causes == []).reason)"' | sort
}

# apply_fixes ARGUMENT...: runs the commands that `mctl why` suggests, with the blanks filled in.
apply_fixes() { bash -ec "$(mctl why "$@" | sed -n "s/KEY=VALUE/app=hello/; s/^ *Fix: //p")"; }

# verdict TARGET: prints what `mctl why` thinks of a connection from the pod `client`.
verdict() { mctl why connect -n clients client $1 -o json | jq -r '.causes[0].reason // "passes"'; }

# connect TARGET: tries that connection.
connect() {
    kubectl exec -n clients client -- sh -c "busybox timeout 3 wget -qO- http://$1 || echo failed" 2> /dev/null
}
