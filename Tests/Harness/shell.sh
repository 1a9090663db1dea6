#!/bin/bash
# The other end of `Shell` in machine.py: reads commands that end with a NUL, and answers each with its exit status.
# shellcheck source=../ClusterTests/Functions/prelude.sh
. "${BASH_SOURCE[0]%/*}/../ClusterTests/Functions/prelude.sh"
readonly harness_output=$D.harness/output
while IFS= read -r -d '' harness_command; do
    eval "$harness_command" < /dev/null >> "$harness_output" 2>&1
    echo $?
done
