# shellcheck shell=bash
echo "== pod"; forward pod/served 18080:8080
echo "== name"; ports=2 forward served 18080:echo 18081:8080
echo "== service"; ports=2 forward svc/served 18080:web 18081:81
echo "== headless"; forward svc/headless 8080
echo "== address"; forward --address 127.0.0.1,localhost,192.0.2.1 served 18080:8080
echo "== chosen"; chosen=1 forward served :8080
echo "== taken"
take 18090
forward served 18090:8080 18091:8080 2>&1
try port-forward served 18090:8080
end $taken
echo "== refused"; tried=
try port-forward served
try port-forward nopod 80
try port-forward 'done' 80
try port-forward served 0
try port-forward served 70000
try port-forward served a:80
try port-forward served web
try port-forward served 18000:talk
try port-forward svc/served 18000:83
try port-forward svc/served nothing
try port-forward svc/served 18000:82
try port-forward --address nowhere served 18000:8080
echo $tried
echo "== lost"
for program in kubectl $MCTL; do
    rm -f $D/out
    timeout 120 $program port-forward served 18080:81 >$D/out 2>$D/err & pid=$!
    until_true forwards $D/out
    echo hello | timeout 60 busybox nc 127.0.0.1 18080 >/dev/null
    wait $pid; echo "status $?"
    cat $D/out
    sed -E 's/^E[0-9]{4} .*\] //; s/[0-9a-f]{64}/ID/g; s#/[^"]*/netns[^"]*#PATH#' $D/err
done
