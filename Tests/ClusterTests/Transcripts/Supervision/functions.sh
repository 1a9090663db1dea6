# shellcheck shell=bash
# Functions for the transcripts about crashes.

# kill_alone NAME: kills one of the node's processes, and waits for its successor. Fails if another one than its
# privileged helper has ended. New ones are not compared, since a fork has its parent's name until it takes its own.
kill_alone() {
    local old=$(pgrep -x $1)
    local others=$(node_processes | grep -vxF "$(pgrep -x "$1(-su)?")")
    kill -KILL $old &&
        until_true eval "pgrep -x $1 | grep -vx $old" &&
        until_true kubectl get --raw /livez &&
        ! grep -vxF "$(node_processes)" <<< "$others"
}

# await_skipped KIND NAME: waits for the warning that this object is skipped.
await_skipped() {
    await events 'length > 0' \
        --field-selector type=Warning,reason=SkippedAfterCrashes,involvedObject.kind=$1,involvedObject.name=$2
}

# blamed TEXT NAME: prints the line about the object of that name from each crash report that contains the text.
blamed() { grep -l "$1" $D/data/crashes/*.txt | xargs grep -h "^object: .*/$2 "; }
