#!/bin/sh
# Sends each line of the log at least once. The position is kept in the volume, so that it outlasts a restart.
trap 'stopping=yes' TERM
touch /logs/checkout.log /logs/sent

send_new_lines() {
    sent=$(cat /logs/sent)
    tail -n +$((sent + 1)) /logs/checkout.log | while IFS= read -r line; do
        until timeout 5 wget -qO- --post-data "$line" http://collector/cgi-bin/collect; do sleep 1; done
        sent=$((sent + 1))
        echo $sent > /logs/sent
    done
}

until [ "$stopping" ]; do
    send_new_lines
    sleep 1
done
# SIGTERM comes after the application has ended, so the log is complete now.
send_new_lines
