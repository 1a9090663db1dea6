import TestSupport
import Testing

/// Clusters that are started from a configuration file.
struct ConfiguredClusterTests {
    private static let functions = #"""
        configure() {
            { echo 'apiVersion: martlet.io/v1'; echo 'kind: ClusterConfiguration'; cat; } > ${1:-$D/config.yaml}
        }
        martlet() { timeout 150 $M "$@" 2>&1 | sed -E "s,$D,,g; s/ \(process [0-9]+\)//"; }
        restart() {
            $M stop --data-dir $D/data >/dev/null
            martlet up --detach --data-dir $D/data "$@" | grep -E '^(Error|Note)'
        }
        marks() {
            k get nodes -o json | jq -r '.items[] | [.metadata.labels.zone, .status.capacity.pods,
                (.spec.taints[]? | select(.effect == "PreferNoSchedule").key)] | join(" ")'
        }

        """#

    /// One CA and one certificate for 192.0.2.1 serve etcd, its clients and the identity provider.
    private static let peers = #"""
        cd $D; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=peer -addext subjectAltName=IP:192.0.2.1 \
            -keyout peer.key -out peer.crt 2>/dev/null
        start_etcd() {
            local members=; for n in $(seq $1); do members=$members,m$n=http://127.0.0.1:3${n}380; done
            for n in $(seq $1); do
                etcd --name m$n --data-dir $D/etcd$n --initial-cluster ${members#,} --cert-file peer.crt \
                    --key-file peer.key --client-cert-auth --trusted-ca-file peer.crt \
                    --{listen,initial-advertise}-peer-urls=http://127.0.0.1:3${n}380 \
                    --{listen,advertise}-client-urls=https://192.0.2.1:3${n}379 >/dev/null 2>&1 &
                etcds[n]=$!
            done
            until_true ask_etcd endpoint health
        }
        ask_etcd() { etcdctl --{cacert,cert}=peer.crt --key peer.key --endpoints https://192.0.2.1:31379 "$@"; }
        files='caFile: peer.crt, certFile: peer.crt, keyFile: peer.key'

        """#

    /// An OIDC provider at port 9443, and in `$token` its word for ada.
    private static let provider = #"""
        encode() { basenc --base64url -w 0 | tr -d =; }
        issuer=https://192.0.2.1:9443; mkdir -p www/.well-known
        modulus=$(openssl rsa -in peer.key -noout -modulus | cut -d = -f 2 | basenc -d --base16 | encode)
        echo '{"keys": [{"kty": "RSA", "kid": "1", "e": "AQAB", "n": "'$modulus'"}]}' > www/keys
        echo '{"issuer": "'$issuer'", "jwks_uri": "'$issuer/keys'"}' > www/.well-known/openid-configuration
        python3 -c 'import http.server as h, os, ssl
        server = h.ThreadingHTTPServer(("192.0.2.1", 9443), h.SimpleHTTPRequestHandler)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); context.load_cert_chain("peer.crt", "peer.key")
        server.socket = context.wrap_socket(server.socket, server_side=True)
        os.chdir("www"); server.serve_forever()' 2>/dev/null &
        claims='{"iss": "'$issuer'", "aud": "martlet", "sub": "ada", "exp": '$((EPOCHSECONDS + 3600))'}'
        token=$(printf '{"alg": "RS256", "kid": "1"}' | encode).$(printf %s "$claims" | encode)
        token=$token.$(printf %s $token | openssl dgst -sha256 -sign peer.key | encode)
        user_at() {
            curl -sk -H "Authorization: Bearer $token" -H 'Content-Type: application/json' -d '{}' \
                https://$1:6443/apis/authentication.k8s.io/v1/selfsubjectreviews | jq -er .status.userInfo.username
        }

        """#

    @Test(.isolatedMachine) func whatWasSetStaysSetUntilItIsChanged() throws {
        let output = try IsolatedMachine.run(
            Self.functions + #"""
                mkdir $D/config.yaml.d; echo 'kubelet: {maxPods: 50}' | configure $D/config.yaml.d/pods.yaml
                configure <<END
                node: {labels: {zone: a}, taints: [{key: slow, effect: PreferNoSchedule}]}
                apiServer: {nodePortRange: 20000-20001}
                END
                martlet up $F --detach --config $D/config.yaml --cluster-domain corp.example >/dev/null
                echo "== file"; marks
                k create service nodeport web --tcp 80 --node-port 30000 | grep -o 'The range.*'
                echo "== running"; martlet up $F --detach --apiserver-cert-extra-sans cluster.example | grep '^ '
                echo 'node: {labels: {zone: b}}' | configure; martlet up $F --detach | grep '^  --node-labels'
                echo "== changed"; restart --kubelet-arg max-pods=60 --apiserver-cert-extra-sans cluster.example; marks
                openssl x509 -in $D/data/pki/apiserver.crt -noout -text | grep -o 'svc.corp.example\|cluster.example'
                echo "== show"; martlet config show --data-dir $D/data | grep -E 'maxPods|labels|dnsDomain'
                echo "== unset"; martlet config unset kubelet --data-dir $D/data
                martlet config show --data-dir $D/data | grep maxPods
                echo "== invalid"; echo 'networking: {serviceCIDRs: [10.32.0.0/16]}' | configure $D/new.yaml
                martlet config validate $D/new.yaml --data-dir $D/data | cut -d , -f 1
                echo "== earlier version"; rm $D/data/node-flags*; sed -i '/^--role/d' $D/data/.martlet
                martlet config show --data-dir $D/data | grep -E 'dnsDomain|ips'
                echo "== other keys"; k create secret generic note --from-literal a=b >/dev/null
                sed 's/key-[0-9a-f]*/mine/' $D/data/pki/encryption.yaml > $D/keys.yaml
                restart --kube-apiserver-arg encryption-provider-config=$D/keys.yaml |
                    grep -o 'which /keys.yaml does not have' | uniq
                """#
        )
        KubectlScript.compare(
            output,
            [
                "file": "a 50 slow\nThe range of valid ports is 20000-20001",
                "running": """
                  --apiserver-cert-extra-sans is not set, not cluster.example
                  --node-labels is zone=a, not zone=b
                """,
                "changed": "b 60\nsvc.corp.example\ncluster.example",
                "show": """
                  maxPods: 60  # saved
                  dnsDomain: "corp.example"  # saved
                  labels: {"zone":"b"}  # /config.yaml
                # kubelet.maxPods is 60 from an earlier command, not what /config.yaml.d/pods.yaml says; \
                `martlet config unset kubelet.maxPods` goes back to that.
                """,
                "unset": """
                Forgot kubelet.maxPods. That takes effect at the next start.
                  maxPods: 50  # /config.yaml.d/pods.yaml
                """,
                "invalid": """
                Error: the cluster on this machine was made with --service-cidr 10.96.0.0/12
                --service-cidr is networking.serviceCIDRs in /new.yaml.
                """,
                "earlier version": #"  dnsDomain: "corp.example""#,
                "other keys": "which /keys.yaml does not have",
            ]
        )
    }

    @Test(.isolatedMachine) func anExternalEtcdBelongsToOneCluster() throws {
        let output = try IsolatedMachine.run(
            Self.functions + Self.peers + #"""
                start_etcd 1
                configure <<END
                store: {etcd: {servers: ["https://192.0.2.1:31379"], $files}}
                networking: {backend: none}
                END
                martlet up $F --detach --config config.yaml >/dev/null; k create configmap kept >/dev/null
                echo "== stored"; ask_etcd get --keys-only /registry/configmaps/default/kept; ls data | grep -x store
                echo "== no network"; k get nodes -o jsonpath='{..conditions[?(@.type=="Ready")].status}'; echo
                echo "== backup"; martlet backup $D/backup.tar --data-dir $D/data | grep -o '^saved'
                echo "== without"; configure $D/plain.yaml < /dev/null
                restart --config plain.yaml | grep -o 'has its objects in an external etcd'
                echo "== reset"; martlet reset $F | tail -n 1
                echo "== another"; martlet up $F --detach --config config.yaml | grep -o 'holds another cluster' | uniq
                echo "== restored"; martlet reset $F >/dev/null; martlet restore $D/backup.tar $F | grep external
                k get configmap kept -o name
                """#
        )
        KubectlScript.compare(
            output,
            [
                "stored": "/registry/configmaps/default/kept", "no network": "False", "backup": "saved",
                "without": "has its objects in an external etcd", "another": "holds another cluster",
                "reset": "The cluster's objects stay in the etcd at https://192.0.2.1:31379.",
                "restored": """
                The backup is of an external etcd. The restored cluster has the built-in store instead.
                configmap/kept
                """,
            ]
        )
    }

    @Test(.isolatedMachine, .long) func twoControlPlanesShareAFileAndAnEtcdAcrossAReboot() throws {
        let output = try IsolatedMachine.run(
            Self.functions + Self.peers + Self.provider + #"""
                start_etcd 3
                configure <<END
                localNodes: {count: 2, controlPlanes: 2}
                store: {etcd: {servers: [$(printf '"%s",' https://192.0.2.1:3{1,2,3}379)], $files}}
                apiServer:
                  oidc: {issuerURL: "$issuer", clientID: martlet, caFile: peer.crt, usernamePrefix: "oidc:"}
                node: {labels: {zone: a}, taints: [{key: slow, effect: PreferNoSchedule}]}
                kubelet: {maxPods: 200, systemReserved: {memory: 1Gi}}
                END
                reserved() {
                    k get nodes -o json | jq '.items[].status | [.capacity, .allocatable | .memory[:-2] | tonumber] |
                        .[0] - .[1] >= 1048576'
                }
                look() {
                    until_true kubectl get nodes; marks; reserved
                    for n in 11 12; do eventually user_at 172.30.0.$n; done
                }
                echo "== first"; martlet up $F --config config.yaml | grep Error; look
                echo "== reboot"; k create configmap kept >/dev/null; martlet stop --data-dir $D/data | grep Error
                kill ${etcds[@]}; wait ${etcds[@]}; start_etcd 3; martlet up --data-dir $D/data | grep Error; look
                echo "== failures"; kill ${etcds[1]}
                holder=$(eventually kubectl get lease -n kube-system martlet-control-plane \
                    -o jsonpath='{.spec.holderIdentity}')
                martlet node stop $holder --data-dir $D/data | grep Error
                eventually kubectl get configmap kept -o name --request-timeout 2s
                echo "== leave"; martlet node start $holder --data-dir $D/data | grep Error
                has_two() { [ $(k get endpoints kubernetes -o json | jq '.subsets[0].addresses | length') = 2 ]; }
                until_true has_two
                martlet node exec $holder --data-dir $D/data -- $M leave --data-dir $D/data/nodes/$holder | grep Error
                k get nodes -o name | wc -l
                """#
        )
        let state = "a 200 slow\na 200 slow\ntrue\ntrue\noidc:ada\noidc:ada"
        KubectlScript.compare(output, ["first": state, "reboot": state, "failures": "configmap/kept", "leave": "1"])
    }

    @Test(.isolatedMachine) func containerdRunsThePodsUntilTheReset() throws {
        let output = try IsolatedMachine.run(
            Self.functions + #"""
                mount -t tmpfs none /run; mkdir -p $D/image/bin; cd $D/image; cp /bin/busybox bin; tar -cf layer.tar bin
                jq -n --arg layer sha256:$(sha256sum layer.tar | cut -c 1-64) '{
                    os: "linux", architecture: "'$(dpkg --print-architecture)'",
                    rootfs: {type: "layers", diff_ids: [$layer]},
                    config: {Cmd: ["/bin/busybox", "httpd", "-f", "-p", "80", "-h", "/bin"]}}' > config.json
                echo '[{"Config": "config.json", "RepoTags": ["web:1"], "Layers": ["layer.tar"]}]' > manifest.json
                tar -cf ../web.tar *.json layer.tar; cd $D
                cat > containerd.toml <<END
                version = 2
                root = "$D/containerd"
                [plugins."io.containerd.grpc.v1.cri"]
                  sandbox_image = "web:1"
                  restrict_oom_score_adj = true
                  cni = {bin_dir = "/usr/lib/cni", conf_dir = "$D/data/cni"}
                END
                echo 'runtime: {endpoint: "unix:///run/containerd/containerd.sock"}' | configure
                echo "== missing"; martlet up $F --detach --config config.yaml | grep -o 'there is no socket'
                mkdir -p $D/data/cni; containerd --config containerd.toml >/dev/null 2>&1 &
                until_true ctr -n k8s.io images import web.tar
                echo "== pod"; martlet up $F --detach --config config.yaml | grep Error
                until_true kubectl run web --image web:1; k wait --for condition=Ready pod/web --timeout 100s
                k get pod web -o jsonpath='{.status.containerStatuses[0].containerID}' | cut -d : -f 1
                address=$(k get pod web -o jsonpath='{.status.podIP}')
                until_true curl -fm 1 -o /dev/null http://$address/busybox && echo reached
                echo "== reset"; martlet reset $F | tail -n 1; ctr -n k8s.io containers list -q
                """#
        )
        KubectlScript.compare(
            output,
            [
                "missing": "there is no socket", "pod": "pod/web condition met\ncontainerd\nreached",
                "reset": "Nothing of the cluster is left.",
            ]
        )
    }
}
