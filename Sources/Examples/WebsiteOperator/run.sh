#!/bin/bash
# An operator in fifty lines of Swift, with its CRD, built into an image and deployed.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

say "The program becomes an image. Its tag changes with the program, so that a new build is rolled out."
image=martlet.local/website-operator:$(sha256sum "$PROGRAMS/WebsiteOperator" | cut -c 1-12)
import_image "$image" "$PROGRAMS/WebsiteOperator"

say "The program prints its own CRD, permissions and Deployment."
echo "\$ WebsiteOperator manifests $image $NAMESPACE | kubectl apply -f -"
"$PROGRAMS/WebsiteOperator" manifests "$image" "$NAMESPACE" | kubectl apply -f -
kubectl label --overwrite crd/websites.example.com {clusterrole,clusterrolebinding}/"$NAMESPACE:websites" \
    "martlet.io/example=$NAMESPACE" >/dev/null
show kubectl rollout status deployment/websites --timeout 5m

say "For each Website, the operator keeps a Deployment and a Service."
show_until website.example.com/hello kubectl apply -f website.yaml
show kubectl wait website/hello --for condition=Available --timeout 5m
show kubectl get websites,deployments,services
show_until "Hello from Swift" kubectl exec deployment/website-hello -- wget -q -O - http://website-hello
