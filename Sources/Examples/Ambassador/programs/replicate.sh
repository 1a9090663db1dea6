#!/bin/sh
# Copies the primary's value every second.
while sleep 1; do
    [ "$(hostname)" != store-0 ] || continue
    timeout 5 wget -qO /data/answer http://store-write/cgi-bin/store || continue
    tail -n +2 /data/answer > /data/next && mv /data/next /data/value
done
