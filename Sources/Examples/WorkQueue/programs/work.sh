#!/bin/sh
# Takes items until the queue is empty. An item is acknowledged after the work, so that a crash cannot lose it.
queue=http://queue/cgi-bin/queue
while true; do
    item=$(timeout 5 wget -qO- $queue/take) || item='wait'
    case $item in
    empty) exit 0 ;;
    wait) sleep 1 ;;
    *)
        echo "working on $item"
        timeout 5 wget -qO- --post-data "$item squared is $((item * item))" "$queue/finish?$item"
        ;;
    esac
done
