# shellcheck shell=bash
# Functions that try a cluster from outside, and that read what the guide promises.

# nobody COMMAND: runs a command as a user without any rights.
nobody() { setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }

# code CURL_ARGUMENT...: prints the status code of a request, or 000 if there is no response.
code() { curl -sk -m 60 -o /dev/null -w '%{http_code}\n' "$@" || true; }

# code_as CERTIFICATE CURL_ARGUMENT...: does the same with one of the cluster's client certificates.
code_as() { code --cert $D/data/pki/$1.crt --key $D/data/pki/$1.key "${@:2}"; }

# open_ports HOST:PORT...: prints those that accept a connection.
open_ports() {
    local address
    for address; do
        if (: <> /dev/tcp/${address/://}) 2> /dev/null; then echo $address; fi
    done
}

# guide: prints the guide's page on security.
guide() { cat $ROOT/Sources/Guide.docc/Security.md; }

# promised_reach: prints the rows of the page's first table as SERVER METHOD PATH and five times yes or no.
promised_reach() { guide | grep -E '^\| (API|kubelet|store|peers) \|' | sed -E 's/ \([0-9]+\)|`|^\| | \|//g'; }

# promised_ports: prints the first column of the page's table of ports.
promised_ports() { guide | sed -nE 's/^\| ([0-9]+|random) \|.*/\1/p' | sort; }

# try_reach TOKEN...: reads such rows, and prints them with what really gets past authentication and authorization:
# without credentials, with each token, and with the node's certificate.
try_reach() {
    local -A ports=([API]=6443 [kubelet]=10250 [store]=2379 [peers]=2380)
    local server method path token request
    while read -r server method path _; do
        request=(-X "$method" "https://192.0.2.1:${ports[$server]}${path//NODE/machine}")
        {
            code "${request[@]}"
            for token; do code "${request[@]}" --oauth2-bearer $token; done
            code_as kubelet "${request[@]}"
        } | sed -E 's/000|401|403/no/; s/[0-9]+/yes/' | xargs echo $server $method "$path"
    done
}

# writes_within SECONDS: counts the writes to the store. Each is one entry in the store's log.
writes_within() {
    { store endpoint status -w json && sleep $1 && store endpoint status -w json; } |
        jq -s 'map(.[0].Status.raftIndex) | .[1] - .[0]'
}

# next_certificate: waits until the kubeconfig differs from its copy last-kubeconfig, and copies it again.
next_certificate() {
    until_true eval '! cmp -s $KUBECONFIG last-kubeconfig' && cp $KUBECONFIG last-kubeconfig
}

# promised_privileges: prints the page's table of processes, without the column that describes them.
promised_privileges() {
    guide | tr -d '`' | awk -F ' *[|] *' '$7 ~ /^(filter|none)$/ { print $2, $4, $5, $6, $7 }' | sort
}

# privileges: prints the same about the processes that run.
privileges() {
    local supervisor pid
    supervisor=$(cat $D/state/martlet.pid)
    for pid in $supervisor $(pgrep --parent $supervisor,$(pgrep -d , --parent $supervisor) '^martlet-') \
        $(pgrep --full "haproxy .*$D/state/ingress"); do
        awk -v user="$(ps -o user:20= -p $pid)" -v all="$(awk '/^CapEff/ { print $2 }' /proc/self/status)" '
            { field[$1] = $2 }
            END {
                name[all] = "all"
                name["0000000000000000"] = "none"; name["0000000000000400"] = "CAP_NET_BIND_SERVICE"
                print field["Name:"], user, name[field["CapEff:"]],
                    (field["NoNewPrivs:"] ? "yes" : "no"), (field["Seccomp:"] == 2 ? "filter" : "none")
            }' /proc/$pid/status
    done | sort -u
}

# process NAME: prints the PID of one of the node's processes.
process() { pgrep --exact --parent "$(cat $D/state/martlet.pid)" "$1"; }
