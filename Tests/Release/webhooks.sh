#!/bin/bash
# Runs cert-manager and an operator on controller-runtime (operator.go) as pods on a new cluster of one node, in
# namespaces without a way out. The operator's webhooks get their certificate from a self-signed issuer. Run it as root.
#   MARTLET       a directory with martlet, its shim and kubectl
#   OPERATOR      the program of operator.go, linked statically
#   CERT_MANAGER  a directory with the static programs controller, webhook and cainjector, and their cert-manager.yaml
set -uo pipefail
export PATH=${MARTLET:?}:$PATH
: "${OPERATOR:?}" "${CERT_MANAGER:?}"
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
become_machine "$@"
M=$(realpath -e "$MARTLET/martlet") || exit
make_cluster_directory
add_uplink

# check DESCRIPTION COMMAND: tries the command for $PATIENCE seconds, and ends the script if it never succeeds.
check() {
    if until_true "${@:2}" > /dev/null; then echo "ok: $1"; return; fi
    tail -n 20 $TRIES_LOG
    kubectl get pods --all-namespaces
    kubectl -n cert-manager logs --selector app.kubernetes.io/instance=cert-manager --prefix --tail 3
    kubectl -n timers logs deployment/operator --tail 5
    echo "FAIL: $1"
    exit 1
}
# has TEXT OBJECT JSONPATH
has() {
    local found
    found=$(kubectl -n timers get $2 -o jsonpath="$3") && echo "found: $found" && [ "$found" = "$1" ]
}
# import_program IMAGE FILE
import_program() {
    install -D "$2" $D/files/program &&
        image_archive $1 $D/files '{Entrypoint: ["/program"], User: "1000"}' > $D/image.tar &&
        $M image import --data-dir $D/data $D/image.tar
}
import_programs() {
    for name in controller webhook cainjector; do
        import_program "$(grep -om 1 "[^\" ]*/jetstack/cert-manager-$name:[^\"]*" "$CERT_MANAGER/cert-manager.yaml")" \
            "$CERT_MANAGER/$name" || return
    done
    import_program martlet.local/operator:1 "$OPERATOR"
}

# version NAME FIELD STORED: a version of the Timer. Its schema has no defaults and no limits: the webhooks have them.
version() {
    echo "{name: $1, served: true, storage: $3, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object,
        properties: {spec: {type: object, properties: {$2: {type: integer}, sound: {type: string}}},
        status: {type: object, properties: {summary: {type: string}}}}}}}"
}
client_config() { echo "{service: {namespace: timers, name: webhooks, path: /$1}}"; }
injected='annotations: {cert-manager.io/inject-ca-from: timers/serving}'
# admission KIND VERB
admission() {
    cat << END
apiVersion: admissionregistration.k8s.io/v1
kind: $1WebhookConfiguration
metadata: {name: timers, $injected}
webhooks:
- name: $2.timers.example.com
  clientConfig: $(client_config $2-example-com-v1-timer)
  rules: [{apiGroups: [example.com], apiVersions: [v1], resources: [timers], operations: [CREATE, UPDATE]}]
  admissionReviewVersions: [v1]
  failurePolicy: Fail
  sideEffects: None
END
}
# As in Kubebuilder's projects, the certificate has no common name, so its subject and its issuer are both empty.
cat > $D/operator.yaml << END
apiVersion: v1
kind: Namespace
metadata: {name: timers}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: self-signed, namespace: timers}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: serving, namespace: timers}
spec:
  dnsNames: [webhooks.timers.svc, webhooks.timers.svc.cluster.local]
  issuerRef: {kind: Issuer, name: self-signed}
  secretName: serving
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: timers.example.com, $injected}
spec:
  group: example.com
  names: {kind: Timer, plural: timers}
  scope: Namespaced
  versions: [$(version v1 seconds true), $(version v2 minutes false)]
  conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: $(client_config convert)}}
---
$(admission Mutating mutate)
---
$(admission Validating validate)
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: timers}
rules: [{apiGroups: [example.com], resources: [timers, timers/status], verbs: [get, list, watch, update]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: timers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: timers}
subjects: [{kind: ServiceAccount, namespace: timers, name: default}]
---
apiVersion: v1
kind: Service
metadata: {name: webhooks, namespace: timers}
spec: {selector: {app: operator}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: timers}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      containers:
      - name: operator
        image: martlet.local/operator:1
        readinessProbe: {tcpSocket: {port: 9443}, periodSeconds: 2}
        volumeMounts: [{name: serving, mountPath: /tmp/k8s-webhook-server/serving-certs, readOnly: true}]
      volumes: [{name: serving, secret: {secretName: serving}}]
END

is_injected() {
    local authority
    authority=$(kubectl -n timers get secret/serving -o jsonpath='{.data.ca\.crt}') && [ -n "$authority" ] &&
        has $authority mutatingwebhookconfiguration/timers '{.webhooks[0].clientConfig.caBundle}' &&
        has $authority validatingwebhookconfiguration/timers '{.webhooks[0].clientConfig.caBundle}' &&
        has $authority crd/timers.example.com '{.spec.conversion.webhook.clientConfig.caBundle}'
}
# timer VERSION NAME SPEC
timer() {
    printf '%s\n' "apiVersion: example.com/$1" 'kind: Timer' "metadata: {name: $2, namespace: timers}" "spec: {$3}" |
        kubectl apply -f -
}
is_refused() {
    local answer
    ! answer=$("$@" 2>&1) && echo "$answer" &&
        [[ $answer = *'"validate.timers.example.com" denied the request: a timer runs for one or more whole minutes'* ]]
}

PATIENCE=0 check 'the cluster starts' $M up --detach $F
check 'the images are imported' import_programs
PATIENCE=0 check 'cert-manager is installed' kubectl apply -f "$CERT_MANAGER/cert-manager.yaml"
check 'cert-manager runs' kubectl -n cert-manager wait deployments --all --for condition=Available --timeout 10s
# This fails until cert-manager's own webhook is trusted.
check 'the operator is installed' kubectl apply -f $D/operator.yaml
check 'the certificate is issued' kubectl -n timers wait certificate/serving --for condition=Ready --timeout 10s
check 'the certificate is injected in three places' is_injected
check 'the operator runs' kubectl -n timers rollout status deployment/operator --timeout 10s
PATIENCE=30 check 'a Timer is admitted in v1' timer v1 tea 'seconds: 180'

PATIENCE=0
check 'it has the default' has bell timers.v1.example.com/tea '{.spec.sound}'
check 'an invalid Timer is refused' is_refused timer v1 odd 'seconds: 61'
check 'an invalid change is refused' is_refused timer v1 tea 'seconds: 61'
PATIENCE=10 check 'v1 is read as v2' has 'example.com/v2 3' timers.v2.example.com/tea '{.apiVersion} {.spec.minutes}'
check 'a Timer is admitted in v2' timer v2 egg 'minutes: 7'
check 'v2 is read as v1, with the default' has '420 bell' timers.v1.example.com/egg '{.spec.seconds} {.spec.sound}'
check 'an invalid Timer is refused in v2' is_refused timer v2 past 'minutes: -1'
check 'a list is converted' has '7 3' timers.v2.example.com '{.items[*].spec.minutes}'
PATIENCE=30 check 'the operator reconciles' has 'bell after 420 seconds' timers.v2.example.com/egg '{.status.summary}'
echo PASS
