#!/bin/sh
# Appends the body of the request to a file.
printf '%s\n' "$(head -c "$CONTENT_LENGTH")" >> /logs/all
printf 'Content-Type: text/plain\r\n\r\n'
