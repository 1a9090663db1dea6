# shellcheck shell=bash
echo "== away"
until_true settled; fault_kill node-1; fail_over kill
until_true settled && echo "one holder"
echo "== local"
node start node-1 >/dev/null
change web '{"spec": {"externalTrafficPolicy": "Local"}}'
k label node node-1 node.kubernetes.io/exclude-from-external-load-balancers- >/dev/null
only_first() { [ "$(holders)" = node-1 ]; }; until_true only_first && answers $host
port=$(get web '{.spec.healthCheckNodePort}')
health() { node exec $1 -- curl -s -m 1 -o /dev/null -w '%{http_code}' http://localhost:$port/healthz; }
until_true prints 200 health node-1 && until_true prints 503 health $holder && echo "healthy on node-1"
