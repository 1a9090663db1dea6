#!/bin/sh
# Sends writes to the primary, and reads to any member.
if [ "$REQUEST_METHOD" = POST ]; then
    set -- --post-data "$(head -c "$CONTENT_LENGTH")" http://store-write/cgi-bin/store
else
    set -- http://store-read/cgi-bin/store
fi
answer=$(timeout 5 wget -qO- "$@") || printf 'Status: 502 Bad Gateway\r\n'
printf 'Content-Type: text/plain\r\n\r\n%s\n' "$answer"
