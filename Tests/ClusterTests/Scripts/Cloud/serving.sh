# shellcheck shell=bash
up --sample
echo "== routes"
until_true prints '^False False' get nodes '{..conditions[?(@.type=="NetworkUnavailable")].status}'
ip route show proto 77 | cut -d ' ' -f 1-3
until_true prints hello ask $(get pods '{.items[0].status.podIP}'):8080 && echo reached
echo "== balanced"
k expose deployment hello --name web --type LoadBalancer --port 80 --target-port 8080 >/dev/null
until_true prints 192 get service/web '{.status}'
get service/web '{.status.loadBalancer.ingress} {.metadata.finalizers}'
until_true prints hello ask && echo answers
# A client that has closed its sending half.
half_closed() { printf 'GET / HTTP/1.0\r\n\r\n' | timeout 5 busybox nc 192.0.2.100 80; }
until_true prints hello half_closed && echo answers
echo "== killed"
{ kill -9 $provider; wait $provider; } 2>/dev/null; ask || echo down
rm $D/inventory; provide; until_true prints hello ask && echo answers
