# shellcheck shell=bash
# The least that stands for the CRDs of the Gateway API.
define() {
    apply "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
        metadata: {name: $2.gateway.networking.k8s.io, annotations: {api-approved.kubernetes.io: unapproved}},
        spec: {group: gateway.networking.k8s.io, scope: $3, names: {kind: $1, plural: $2}, versions: [
            {name: v1, served: true, storage: true, subresources: {status: {}},
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}"
}
object() {
    until_true apply "{apiVersion: gateway.networking.k8s.io/v1, kind: $1, metadata: {name: web}, spec: {$2}}"
}
