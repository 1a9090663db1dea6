# shellcheck shell=bash
# Writes what a k3s server leaves behind into the current directory: its keys in server/, snapshot.db and snapshot.zip,
# its administrator's admin.crt and admin.key, and a service account's token.
set -e
mkdir -p server/tls/etcd server/cred; tls=server/tls
for name in server-ca client-ca request-header-ca etcd/server-ca; do
    openssl ecparam -name prime256v1 -genkey -noout -out $tls/$name.key
    openssl req -x509 -key $tls/$name.key -subj "/CN=k3s-${name/\//-}" -days 3650 -out $tls/$name.crt
done
openssl req -x509 -newkey rsa:2048 -nodes -keyout admin.key -out admin.crt -subj /O=system:masters/CN=system:admin \
    -CA $tls/client-ca.crt -CAkey $tls/client-ca.key -addext basicConstraints=CA:false \
    -addext extendedKeyUsage=clientAuth 2>/dev/null
# After a rotation, the file has the current key and the former one.
openssl genrsa -traditional -out former.key 2048
{ openssl genrsa -traditional 2048; cat former.key; } > $tls/service.key
key=0123456789abcdef0123456789abcdef; iv=fedcba9876543210
cat > server/cred/encryption-config.json <<END
{"kind":"EncryptionConfiguration","apiVersion":"apiserver.config.k8s.io/v1","resources":[{"resources":["secrets"],
"providers":[{"aescbc":{"keys":[{"name":"aescbckey","secret":"$(printf %s $key | base64)"}]}},{"identity":{}}]}]}
END

etcd --data-dir etcd --listen-client-urls http://127.0.0.1:31379 --advertise-client-urls http://127.0.0.1:31379 \
    </dev/null >/dev/null 2>&1 & etcd=$!
ask() { etcdctl --endpoints 127.0.0.1:31379 "$@"; }
put() { ask put "/registry/$1" >/dev/null; }
object() {
    echo "{\"apiVersion\":\"v1\",\"kind\":\"$1\",\"metadata\":{\"namespace\":\"$2\",\"name\":\"$3\",\"uid\":\"$3\"}$4}"
}
hex() { printf %s "$1" | od -An -v -tx1 | tr -d ' \n'; }
ask --dial-timeout 120s --command-timeout 120s endpoint health
object Namespace "" default ',"status":{"phase":"Active"}' | put namespaces/default
object ServiceAccount default robot | put serviceaccounts/default/robot
object ConfigMap default kept | put configmaps/default/kept
object ConfigMap kube-system kube-root-ca.crt \
    ",\"data\":{\"ca.crt\":\"$(awk '{ printf "%s\\n", $0 }' $tls/server-ca.crt)\"}" |
    put configmaps/kube-system/kube-root-ca.crt
{
    printf %s k8s:enc:aescbc:v1:aescbckey:$iv
    object Secret default password ',"data":{"a":"c3dvcmRmaXNo"}' |
        openssl enc -aes-256-cbc -K "$(hex $key)" -iv "$(hex $iv)"
} | put secrets/default/password
printf nonsense | put configmaps/default/broken
printf unknown | put leasecandidates/kubernetes
ask snapshot save snapshot.db >/dev/null 2>&1; kill $etcd; wait $etcd || true
python3 -m zipfile -c snapshot.zip snapshot.db

encode() { base64 -w0 | tr '+/' '-_' | tr -d =; }
now=$(date +%s)
token=$(printf '{"alg":"RS256"}' | encode).$(encode <<END
{"iss":"https://kubernetes.default.svc.cluster.local","aud":["k3s"],"sub":"system:serviceaccount:default:robot",
"iat":$now,"nbf":$now,"exp":$((now + 3600)),
"kubernetes.io":{"namespace":"default","serviceaccount":{"name":"robot","uid":"robot"}}}
END
)
echo $token.$(printf %s "$token" | openssl dgst -sha256 -sign former.key | encode) > token
