#!/bin/sh
# Searches this leaf's share of the lines.
printf 'Content-Type: text/plain\r\n\r\n'
awk "(NR - 1) % $SHARDS == $SHARD" birds.txt | grep -F -e "$QUERY_STRING"
