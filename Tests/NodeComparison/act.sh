#!/bin/sh
# The program of every container, hook and exec probe in a scenario. It notes what happens to it in /control, which is a
# directory of the node, so that this can be read while the API server is away.
#   act.sh run NAME PORT ON_TERM PLAN...   The nth word of the plan is the exit code of the nth start, or `stay`.
#   act.sh hook NAME KIND EXIT_CODE
#   act.sh probe NAME KIND
umask 0
name=$2
note() { echo "$name $1" >> /control/journal; }

run() {
    port=$1 on_term=$2 && shift 2
    trap 'note TERM; [ "$on_term" = ignore ] || exit "$on_term"' TERM
    trap 'exit 5' USR1
    trap 'exec tail /dev/zero' USR2
    note start
    start=$(grep -c "^$name start" /control/journal)
    echo "start $start as $(id)"
    [ -z "$MESSAGE_FILE" ] || printf 'message of start %s' "$start" > "$MESSAGE_FILE"
    shift $((start < $# ? start - 1 : $# - 1))
    [ "$1" = stay ] || exit "$1"
    rm -f "/control/$name.live" && touch "/control/$name.live"
    httpd -f -p "$port" -h /control &
    while :; do wait || continue; sleep 1; done
}

case $1 in
run) shift 2 && run "$@" ;;
hook) note "$3" && echo "words of $3" && exit "$4" ;;
probe) [ -e "/control/$name.$3" ] || { echo "not $3"; exit 1; } ;;
esac
