#!/bin/bash
# A shop of four services, with an Ingress, TLS, a database, an autoscaler and network policies.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

type curl openssl >/dev/null || fail "This example needs curl and openssl."
shop=https://shop.localhost${HTTPS_PORT:+:$HTTPS_PORT}
scratch=$(mktemp -d)
trap 'rm -r "$scratch"' EXIT
curl() { command curl --silent --show-error --max-time 20 --noproxy '*' --cacert "$scratch/tls.crt" "$@"; }

# Secrets do not belong in a repository, so the first run makes them.
if ! kubectl get secret database >/dev/null 2>&1; then
    openssl rand -hex 16 | tr -d '\n' > "$scratch/password"
    show kubectl create secret generic database --from-file "$scratch/password"
fi
if ! kubectl get secret shop-tls >/dev/null 2>&1; then
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj /CN=shop.localhost \
        -addext subjectAltName=DNS:shop.localhost -keyout "$scratch/tls.key" -out "$scratch/tls.crt" 2>/dev/null
    show kubectl create secret tls shop-tls --cert "$scratch/tls.crt" --key "$scratch/tls.key"
fi
kubectl get secret shop-tls --output 'jsonpath={.data.tls\.crt}' | base64 -d > "$scratch/tls.crt"
show kubectl label namespace "$NAMESPACE" pod-security.kubernetes.io/enforce=restricted --overwrite
deploy statefulset/database deployment/{web,catalog,orders}
for path in / /api/products /api/orders/; do eventually curl --fail --output /dev/null "$shop$path"; done

say "Order something over HTTPS. The orders service asks the catalog, and writes to the database."
show curl "$shop/api/products"
show curl --data tea "$shop/api/orders/"
show curl --data caviar "$shop/api/orders/"

say "The order outlasts the database's pod."
show kubectl delete pod database-0
show_until tea curl "$shop/api/orders/"

say "Only the orders service can connect to the database."
for verdict in "orders connects" "web is blocked"; do
    service=${verdict%% *}
    show_until "$verdict" kubectl exec "deployment/$service" -- \
        sh -c "nc -w 3 database 8080 </dev/null &>/dev/null && echo $service connects || echo $service is blocked"
done

say "Under load, the autoscaler adds pods. That can take a minute."
while [ -d "$scratch" ]; do curl "$shop/api/orders/?[1-50]" || sleep 1; done >/dev/null 2>&1 &
show kubectl wait deployment/orders --for 'jsonpath={.status.readyReplicas}=4' --timeout 5m
show kubectl get pods --selector app=orders

say "The shop is open at $shop. Your browser will warn of its self-signed certificate."
