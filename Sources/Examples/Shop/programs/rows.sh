#!/bin/sh
# POST appends a row. Every request gets the last hundred rows.
set -e
[ "$HTTP_PASSWORD" = "$DATABASE_PASSWORD" ] || exec printf 'Status: 403 Forbidden\r\n\r\n'
touch /data/rows
if [ "$REQUEST_METHOD" = POST ]; then
    printf '%s\n' "$(head -c "$CONTENT_LENGTH")" >> /data/rows
fi
printf 'Content-Type: text/plain\r\n\r\n'
tail -n 100 /data/rows
