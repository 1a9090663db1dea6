#!/bin/sh
# Asks all leaves at once, and merges their answers. The slowest leaf decides how long that takes, so each has a deadline.
answers=$(mktemp -d)
trap 'rm -r "$answers"' EXIT
for shard in $(seq 0 $((SHARDS - 1))); do
    url="http://leaf-$shard.leaf:8080/cgi-bin/shard?$QUERY_STRING"
    { timeout 2 wget -qO "$answers/$shard" "$url" || rm -f "$answers/$shard"; } &
done
wait
printf 'Content-Type: text/plain\r\n\r\n'
sort "$answers"/*
echo "$(find "$answers" -type f | wc -l) of $SHARDS shards answered"
