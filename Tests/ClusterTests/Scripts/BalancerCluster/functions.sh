# shellcheck shell=bash
prints() { local text=$1; shift; "$@" | grep -qE -- "$text"; }
lacks() { ! prints "$@"; }
get() { k get service $1 -o jsonpath="$2"; echo; }
addresses() { get $1 '{.status.loadBalancer.ingress[*].ip}'; }
problem() { until_true prints . get $1 '{..conditions[0].message}'; get $1 '{..conditions[0].message}'; }
balance() { k expose deployment hello --name $1 --type LoadBalancer --port $2 --target-port 8080 >/dev/null; }
change() { k patch service $1 -p "$2" >/dev/null; }
ask() { $outside curl -gs -m ${2:-1} http://$1/; }
answers() { until_true prints ^hello ask $1 && echo "answers at $1"; }
