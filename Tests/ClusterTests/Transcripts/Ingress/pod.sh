# shellcheck shell=bash
# pod.sh MARTLET DIRECTORY: a pod that serves HTTP, WebSocket and gRPC (a store of its own) with the machine's programs.
trap exit TERM
# libdispatch looks its threads up there, and ends the store where they are another PID namespace's.
/bin/busybox mount -t proc proc /proc || exit
/usr/bin/python3 "${0%/*}/echo.py" &
[[ $IP = *:* ]] && host=[$IP] || host=$IP
$1 store --data-dir $2/store-$HOSTNAME --listen-client-urls "http://$host:2379" &
for port in 8081 2379; do
    until (: < /dev/tcp/$IP/$port) 2> /dev/null; do sleep 0.1; done
done
/bin/busybox httpd -f -p 8080 -h $2 &
wait
