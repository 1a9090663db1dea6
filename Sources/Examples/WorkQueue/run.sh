#!/bin/bash
# The parallel workers of a Job empty a queue, and take over the item of one that has crashed.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

deploy deployment/queue
ask=(kubectl exec deployment/queue -- wget -qO-)
queue=http://127.0.0.1:8080/cgi-bin/queue
say "Fill the queue. Then take an item and never finish it, like a worker that crashes."
show "${ask[@]}" "$queue/fill?9"
show "${ask[@]}" $queue/take
say "Start the workers."
show kubectl patch job/workers --patch '{"spec": {"suspend": false}}'
show kubectl wait job/workers --for condition=Complete --timeout 5m
say "Every item has a result. The abandoned one was handed out again when its lease had expired."
show "${ask[@]}" $queue/results
