#!/bin/bash
# Three replicas of a Swift program elect a leader by a Lease, and another takes over when it is deleted.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

# Prints the pod that holds the Lease, and fails if there is none.
leader() {
    local identity
    identity=$(kubectl get lease reporter --output 'jsonpath={.spec.holderIdentity}') &&
        kubectl get "pod/${identity%_*}" --output name
}

import_image martlet.local/reporter:1 "$PROGRAMS/LeaderElection"
# The pods of an earlier run have the former image.
kubectl delete deployment reporter --ignore-not-found --cascade=foreground >/dev/null
show kubectl apply -f reporter.yaml
kubectl rollout status deployment/reporter --timeout 5m >/dev/null

first=$(eventually leader)
say "$first holds the Lease, and is the only one that works."
show kubectl get lease reporter
show_until "writing the report" kubectl logs --selector app=reporter --prefix
show kubectl delete "$first"

second=$(eventually leader)
say "$second has taken over."
show_until "writing the report" kubectl logs "$second"
