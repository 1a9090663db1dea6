# shellcheck shell=bash
echo "== wrong settings"
configure <<< 'dashboard: {oidc: {clientID: other}}'; martlet config validate config.yaml | grep -o 'the settings.*'
configure <<< 'history: {maxBytes: 5}'; martlet config validate config.yaml | grep -o -- '--history.*1 MiB'
configure <<END
apiServer: {oidc: {issuerURL: "$issuer", clientID: martlet, caFile: peer.crt, usernamePrefix: "oidc:"}}
dashboard: {enabled: true}
END
echo "== status"; martlet up --detach $F --config config.yaml | grep Error
site=$($M status --data-dir $D/data -o json | jq -r .dashboard); echo $site
browse() { curl -sk -b jar -c jar "$@"; }
meta() { sed -n "s/.*<meta name=\"$1\" content=\"\([^\"]*\)\".*/\1/p"; }
sign_in() { key=$(browse -L ${site}oidc/start | meta session-key); [ -n "$key" ]; }
ask() { browse -H "X-Dashboard-Key: $key" -H 'Content-Type: application/json' "$site$1" "${@:2}"; }

echo "== user"; until_true sign_in
ask k8s/apis/authentication.k8s.io/v1/selfsubjectreviews -d '{}' | jq -r .status.userInfo.username
k create service clusterip typo --tcp 80 >/dev/null
echo "== without rights"; ask k8s/api/v1/secrets | jq .code; ask 'why?namespace=default' | jq .code
echo "== with rights"; k create rolebinding ada --clusterrole view --user oidc:ada >/dev/null
cause() { ask 'why?namespace=default' | jq -er '.causes[0] | .object + " " + .reason + " " + .fix'; }
eventually cause

echo "== forged"
state=$(browse -o /dev/null -w '%{redirect_url}' ${site}oidc/start | grep -oE 'state=[^&]+')
browse "${site}callback?code=x&state=other" | meta sign-in-error | cut -d , -f 1
browse "${site}callback?code=x&$state" | meta sign-in-error
ask session -d '{"token": "guess"}' | jq .code
