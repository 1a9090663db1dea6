# shellcheck shell=bash
mkdir -p $D/www/sub; echo hello > $D/www/a.txt; echo '<b>' > $D/www/sub/index.html
get() { curl -s -m 20 -o - -w '%{http_code} %{content_type}\n' "$@"; }
# Asks both programs, started with the same arguments, the same things.
ask() {
    for program in kubectl $MCTL; do
        number=$((${number:-8200} + 1)); p=http://127.0.0.1:$number; answers=$D/answers.${program##*/}
        rm -f $D/log
        timeout 150 $program proxy --port=$number "${flags[@]}" >$D/log 2>&1 & pid=$!
        until_true grep -q Starting $D/log
        cat $D/log >$answers; "$@" >>$answers 2>&1
        end $pid
        sed -i "s/:$number/:PORT/g" $answers
    done
    diff $D/answers.kubectl $D/answers.mctl && echo same
}
plain() {
    get $p/api/v1/namespaces/default/pods/pod | grep -v creationTimestamp
    get $p/version; get $p/nowhere; get -H 'Host: evil.example' $p/version
    get $p/api/v1/namespaces/default/pods/pod/exec; get -X POST $p/api/v1/namespaces -d '{}'
    get -H 'Content-Type: application/json' $p/api/v1/namespaces/default/configmaps \
        -d "{\"metadata\":{\"name\":\"made-$number\"}}" | grep -c made
    head -1 <(curl -sN -m 120 "$p/api/v1/namespaces/default/pods?watch=1") | cut -c1-20
    get $p/api/v1/namespaces/default/pods/http:served:9/proxy/ | cut -c1-40
    rm -f $D/pf
    timeout 120 kubectl --server $p port-forward pod/served 18080:8080 >$D/pf & pf=$!
    until_true grep -q Forwarding $D/pf; echo through | timeout 60 busybox nc 127.0.0.1 18080; end $pf
}
prefixed() {
    get $p/custom/version; get $p/version; get $p/static/a.txt; get $p/static/; get $p/static/sub/
    get $p/static/none; get $p/custom/api/v1/namespaces/kube-system
    get -X DELETE $p/custom/api/v1/namespaces/default/configmaps/none
}
echo "== plain"; flags=(); ask plain
echo "== prefixed"
flags=(--api-prefix=/custom/ --www="$D/www" --reject-methods=DELETE --accept-paths='^/version,^/api')
ask prefixed
echo "== socket"; rm $D/log
timeout 120 $MCTL proxy -u $D/socket >$D/log & pid=$!
until_true grep -q Starting $D/log; sed "s#$D##" $D/log; stat -c %a $D/socket
curl -s --unix-socket $D/socket http://localhost/healthz; echo; end $pid
echo "== refused"
take 8100
try proxy --port=8100; try proxy --port=8100 --unix-socket=/tmp/x; echo $tried; end $taken
