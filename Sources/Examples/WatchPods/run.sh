#!/bin/bash
# A short Swift program that prints every change to pods.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

kubectl delete pod hello --ignore-not-found --now >/dev/null
say "The program watches while a pod comes and goes."
prompt WatchPods "$NAMESPACE"
exec 3< <(exec "$PROGRAMS/WatchPods" "$NAMESPACE")
watcher=$!
trap 'kill $watcher' EXIT

# Prints the program's lines up to the first that contains a word.
print_until() {
    local line
    while read -r -t 300 line <&3; do
        echo "$line"
        [[ $line != *"$1"* ]] || return 0
    done
    fail "WatchPods did not print $1."
}

eventually kubectl run hello --image martlet.local/hello:1 >/dev/null
print_until Running
kubectl delete pod hello --now --wait=false >/dev/null
print_until deleted
