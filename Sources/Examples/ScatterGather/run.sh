#!/bin/bash
# A root asks three shards at once and merges their answers, also when one is missing.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

deploy statefulset/leaf deployment/root
search=(kubectl exec deployment/root -- wget -qO- 'http://root/cgi-bin/search?martin')
say "Each shard has one of the matches."
show_until "3 of 3" "${search[@]}"
say "Without one leaf the answer is partial, and says so."
show kubectl scale statefulset/leaf --replicas 2
show_until "2 of 3" "${search[@]}"
show kubectl scale statefulset/leaf --replicas 3
