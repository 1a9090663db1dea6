# shellcheck shell=bash
# Functions for the tests of kubectl's subcommands.

# settle: waits until the controller has nothing left to write to the Deployment web.
# `rollout status` returns earlier if replicas are still to go.
settle() { await deployment/web 'rolled_out and .metadata.annotations["deployment.kubernetes.io/revision"]'; }

# await_revision NUMBER: waits for the ReplicaSet of that revision.
await_revision() { await replicasets 'any(.metadata.annotations["deployment.kubernetes.io/revision"] == "'$1'")'; }

# bare_kubectl ARGUMENT...: kubectl without the administrator's credentials.
bare_kubectl() { kubectl --kubeconfig /dev/null --server https://127.0.0.1:6443 --insecure-skip-tls-verify "$@"; }

# signing_request NAME FILE: prints the manifest of a request for a client certificate.
signing_request() {
    cat << END
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: $1}
spec: {request: $(base64 -w0 $2), usages: [client auth], signerName: kubernetes.io/kube-apiserver-client}
END
}

# description CLIENT OBJECT: describes an object, without ages and without what depends on the version of kubectl.
description() (
    set -o pipefail
    # kubectl 1.34 still has the line about kube-proxy, and does not name the container of an event yet.
    # It also has other words for the thresholds of a probe.
    $1 describe $2 | sed -E '/Kube-Proxy Version/d; s/spec.containers\{c\}: //
        s/#(success|failure)=/\1Threshold=/g
        s/^(  (Normal|Warning) +[A-Za-z]+ +)[0-9ms]+( \(x[0-9]+ over [0-9ms]+\))? +/\1AGE /
        s/ [0-9ms]+$/ AGE/'
)

# compare_descriptions OBJECT: prints the differences between kubectl's description and that of mctl.
compare_descriptions() {
    description kubectl $1 > kubectl.out && description mctl $1 > mctl.out && diff kubectl.out mctl.out
}
