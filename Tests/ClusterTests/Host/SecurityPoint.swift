import Testing

/// One thing that an auditor looks for on a fresh cluster, tried from outside.
struct SecurityPoint: Sendable, CustomTestStringConvertible {
    enum Area: String, Sendable {
        case files, apiServer, store, controllers, kubelet, pods
    }

    var area: Area
    /// What holds.
    var words: String
    /// Lines of bash that print what is wrong; nothing where the point holds.
    var check: String

    init(_ area: Area, _ words: String, _ check: String) {
        self.area = area
        self.words = words
        self.check = check
    }

    var testDescription: String { "\(self.area): \(self.words)" }

    static let all = Self.files + Self.apiServer + Self.store + Self.nodes + Self.pods

    private static let files = [
        Self(.files, "the data directory is root's alone", #"is "700 root" "$(stat -c "%a %U" $D/data)""#),
        Self(.files, "the store's files are root's alone", "find $D/data/store -perm /077"),
        Self(.files, "private keys are root's alone", #"find $P -name "*.key" "(" -perm /077 -o ! -user root ")""#),
        Self(.files, "only root changes certificates", #"find $P -name "*.crt" "(" -perm /022 -o ! -user root ")""#),
        Self(.files, "the directory of keys is root's alone", #"is "700 root" "$(stat -c "%a %U" $P)""#),
        Self(
            .files,
            "the administrator's kubeconfig is, too",
            #"is "600 root" "$(stat -c "%a %U" $KUBECONFIG)""#
        ),
        Self(
            .files,
            "so are the keys of secrets",
            #"is "600 root" "$(stat -c "%a %U" $P/encryption.yaml)""#
        ),
        Self(
            .files,
            "only root adds static pods",
            "mkdir -p $D/data/manifests; nobody touch $D/data/manifests/pod 2>&1 | refused"
        ),
        Self(.files, "only root changes the pods' network", "ls $D/data/cni/* >/dev/null; find $D/data/cni -perm /022"),
        Self(
            .files,
            "programs of images are out of other users' reach",
            """
            layer=$(find $D/data/images/layers -name busybox | head -1); ls $layer >/dev/null
            nobody ls $layer 2>&1 | refused
            """
        ),
        Self(
            .files,
            "programs of running containers are, too",
            #"root=$(findmnt -rno TARGET | grep "^$D/state/.*/rootfs$" | head -1); nobody ls $root/bin 2>&1 | refused"#
        ),
        Self(
            .files,
            "only root speaks to the container runtime",
            "ls $D/state/runtime.sock >/dev/null; nobody curl -s --unix-socket $D/state/runtime.sock http://r/; is 7 $?"
        ),
        Self(.files, "logs are root's alone", "nobody cat $D/state/martlet.log 2>&1 | refused"),
        Self(
            .files,
            "only root can take the place of the cluster's process",
            "nobody flock -n $D/state/martlet.pid true 2>&1 | refused"
        ),
    ]

    private static let apiServer = [
        Self(.apiServer, "requests without a name see nothing", "is 401 $(code $api/api/v1/secrets)"),
        Self(.apiServer, "tokens that nobody gave are refused", "is 401 $(code -H 'Authorization: Bearer x' $api/api)"),
        Self(.apiServer, "passwords are no credentials", "is 401 $(code -u admin:admin $api/api)"),
        Self(
            .apiServer,
            "it serves nothing in plain text",
            "closed 8080; unanswered http://127.0.0.1:6443/version; is 200 $(code $api/version)"
        ),
        Self(.apiServer, "TLS before 1.2 is refused", "old $api; old $kubelet; old https://127.0.0.1:2379"),
        Self(
            .apiServer,
            "ciphers that do not authenticate what they hide are refused",
            "weak $api; weak $kubelet; weak https://127.0.0.1:2379"
        ),
        Self(.apiServer, "profiles are not served", "is 404 $(code $admin $api/debug/pprof/)"),
        Self(.apiServer, "an account has no rights by itself", #"is 403 $(code -H "$account" $api/api/v1/secrets)"#),
        Self(.apiServer, "a node does not see all secrets", "is 403 $(code $node_client $api/api/v1/secrets)"),
        Self(
            .apiServer,
            "a node does not give itself labels that keep others away",
            """
            is 403 $(code $node_client -X PATCH -H 'Content-Type: application/merge-patch+json' \\
                -d '{"metadata":{"labels":{"node-restriction.kubernetes.io/a":"b"}}}' $api/api/v1/nodes/$node)
            """
        ),
        Self(
            .apiServer,
            "tokens end with their account",
            """
            kubectl create serviceaccount gone >/dev/null; gone="Authorization: Bearer $(kubectl create token gone)"
            is 200 $(code -H "$gone" $api/api); kubectl delete serviceaccount gone >/dev/null
            is 401 $(code -H "$gone" $api/api)
            """
        ),
        Self(
            .apiServer,
            "tokens that were changed are refused",
            #"is 401 $(code -H "${account%????????}AAAAAAAA" $api/api)"#
        ),
        Self(
            .apiServer,
            "tokens last an hour",
            """
            claims=$(echo "$account" | cut -d. -f2 | tr _- /+); claims=$(echo "$claims==" | base64 -d 2>/dev/null)
            end=$(echo "$claims" | grep -oE '"exp":[0-9]+' | cut -d: -f2); is 1 $(((end - asked) / 3600))
            """
        ),
        Self(
            .apiServer,
            "who did what is written down",
            """
            kubectl delete configmap nothing 2>/dev/null
            written() { grep '"verb":"delete"' $D/data/audit/audit.log | grep '"name":"nothing"'; }
            until_true written; written | grep -q '"username":"kubernetes-admin"' || echo nobody is named
            """
        ),
        Self(
            .apiServer,
            "services do not take others' addresses",
            "kubectl create -f - <<<'\(Self.stolenAddress)' 2>&1 | refused"
        ),
    ]

    private static let stolenAddress =
        #"{"apiVersion":"v1","kind":"Service","metadata":{"name":"thief"},"#
        + #""spec":{"ports":[{"port":80}],"externalIPs":["192.0.2.9"]}}"#

    private static let store = [
        Self(.store, "clients without a certificate are refused", "is 000 $(code https://127.0.0.1:2379/health)"),
        Self(
            .store,
            "certificates of the cluster do not open it",
            """
            is 000 $(code $admin https://127.0.0.1:2379/health)
            is 200 $(code --cert $P/etcd/client.crt --key $P/etcd/client.key https://127.0.0.1:2379/health)
            """
        ),
        Self(.store, "other machines do not reach it", "closed 2380; is 7 $(curl -s -m 5 192.0.2.1:2379; echo $?)"),
        Self(
            .store,
            "secrets lie in it sealed",
            """
            kubectl create secret generic sealed --from-literal=a=correct-horse >/dev/null
            kubectl create configmap plain --from-literal=a=battery-staple >/dev/null
            grep -rqa battery-staple $D/data/store || echo nothing is found there
            grep -rla correct-horse $D/data/store
            """
        ),
    ]

    private static let nodes = [
        Self(
            .controllers,
            "they serve nothing in plain text, and nothing to others",
            """
            closed 10251 10252
            for port in 10257 10259; do
                until_true curl -skf https://127.0.0.1:$port/healthz; is 403 $(code https://127.0.0.1:$port/metrics)
                is 7 $(curl -s -m 5 192.0.2.1:$port; echo $?)
            done
            """
        ),
        Self(
            .controllers,
            "each has the rights of its own work",
            """
            manager="--cert $P/controller-manager.crt --key $P/controller-manager.key"
            is 403 $(code $manager -X DELETE $api/api/v1/namespaces/default/pods/none)
            made='"username":"system:serviceaccount:kube-system:replicaset-controller".*"resource":"pods"'
            until_true grep "$made" $D/data/audit/audit.log || echo it does not make pods in its own name
            """
        ),
        Self(.kubelet, "requests without a name are refused", "is 401 $(code $kubelet/pods)"),
        Self(.kubelet, "the API server decides on rights", #"is 403 $(code -H "$account" $kubelet/pods)"#),
        Self(.kubelet, "there is no port for reading only", "closed 10255"),
        Self(
            .kubelet,
            "it trusts the cluster's authority alone",
            """
            unanswered --cert $P/front-proxy-client.crt --key $P/front-proxy-client.key $kubelet/pods
            is 200 $(code $admin $kubelet/pods)
            """
        ),
    ]

    private static let pods = [
        Self(
            .pods,
            "system calls are filtered",
            "is 2 $(kubectl exec deploy/hello -- cat /proc/self/status | sed -n 's/^Seccomp:\\s*//p')"
        ),
        Self(
            .pods,
            "the number of processes is limited",
            """
            id=$(kubectl get pod -l app=hello -o jsonpath='{.items[0].metadata.uid}')
            group=$(find /sys/fs/cgroup -type d -name "pod$id" -exec test -e {}/pids.max ";" -print | head -1)
            is 4096 $(cat $group/pids.max)
            """
        ),
        Self(
            .pods,
            "a namespace can refuse privileged pods",
            """
            kubectl create namespace strict >/dev/null
            kubectl label namespace strict pod-security.kubernetes.io/enforce=baseline >/dev/null
            until_true kubectl -n strict get serviceaccount default
            kubectl -n strict run a --image=martlet.local/hello:1 --privileged 2>&1 |
                grep -q 'violates PodSecurity "baseline' || echo it is not refused
            """
        ),
        Self(
            .pods,
            "only the administrators' group has all rights",
            """
            is system:masters "$(kubectl get clusterrolebindings \\
                -o jsonpath='{.items[?(@.roleRef.name=="cluster-admin")].subjects[*].name}')"
            """
        ),
        Self(
            .pods,
            "whoever has no name sees the version and health alone",
            """
            is system:public-info-viewer "$(kubectl get clusterrolebindings \\
                -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.subjects[*].name}{"\\n"}{end}' |
                grep -w system:unauthenticated | cut -d' ' -f1)"
            """
        ),
        Self(
            .pods,
            "no token lies about that never ends",
            "kubectl get secrets -A --field-selector type=kubernetes.io/service-account-token -o name"
        ),
        Self(
            .pods,
            "a pod can do without a token",
            """
            kubectl run bare --image=martlet.local/hello:1 \\
                --overrides='{"spec":{"automountServiceAccountToken":false}}' >/dev/null
            kubectl get pod bare -o jsonpath='{.spec.volumes}'
            """
        ),
    ]
}
