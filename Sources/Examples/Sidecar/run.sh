#!/bin/bash
# A sidecar ships the log file of a Job, up to its last line.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

deploy deployment/collector
say "The Job completes, although its sidecar would run forever."
show kubectl wait job/checkout --for condition=Complete --timeout 5m
say "The collector has every line."
show kubectl exec deployment/collector -- cat /logs/all
