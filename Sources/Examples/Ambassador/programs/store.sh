#!/bin/sh
# Writes or reads the value. The first line of the answer names the member.
printf 'Content-Type: text/plain\r\n\r\n'
if [ "$REQUEST_METHOD" = POST ]; then
    head -c "$CONTENT_LENGTH" > /data/next.$$ && mv /data/next.$$ /data/value && echo "stored by $(hostname)"
else
    echo "read from $(hostname)"
    cat /data/value
fi
