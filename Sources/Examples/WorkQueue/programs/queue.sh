#!/bin/sh
# A queue of numbers that delivers each at least once. An item is a file named NUMBER.TIME, which is hidden from the
# workers until that time. Only one of several requests can rename it, so it needs no lock.
mkdir -p /data/items /data/results && cd /data/items || exit
number=$(echo "$QUERY_STRING" | tr -cd 0-9)
now=$(date +%s)
printf 'Content-Type: text/plain\r\n\r\n'
case $PATH_INFO in
/fill)
    rm -f ./* ../results/*
    for item in $(seq "$number"); do touch "$item.0"; done
    echo "$number items are waiting"
    ;;
/take)
    for file in *; do
        [ "$file" != '*' ] || exec echo empty
        item=${file%.*}
        [ "${file#*.}" -le "$now" ] && mv "$file" "$item.$((now + LEASE_SECONDS))" 2>/dev/null && exec echo "$item"
    done
    echo wait
    ;;
/finish)
    # An item that is finished twice still has one result.
    printf '%s\n' "$(head -c "$CONTENT_LENGTH")" > "../results/$number" && rm -f "$number".*
    ;;
/results) sort -n ../results/* ;;
esac
