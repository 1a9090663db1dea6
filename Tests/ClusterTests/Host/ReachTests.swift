import Foundation
import Testing

/// Tries the tables of `Sources/Guide.docc/Security.md` on a cluster made by `martlet init`.
@Suite(.isolatedMachine)
struct ReachTests {
    /// The ports of the first table's servers.
    private static let servers = ["API": 6443, "kubelet": 10250, "store": 2379, "peers": 2380]

    /// `reach METHOD URL` prints for each column whether its credentials get past authentication and authorization.
    private static let prelude = #"""
        $M init $F --upload-certs > $D/init 2>&1 || cat $D/init
        $M up $F --detach --sample >/dev/null
        kubectl apply -f - >/dev/null <<< '---
        {apiVersion: v1, kind: Namespace, metadata: {name: team}}
        ---
        {apiVersion: v1, kind: ServiceAccount, metadata: {name: lead, namespace: team}}
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: private, namespace: team}}'
        kubectl -n team create rolebinding lead --clusterrole admin --serviceaccount team:lead >/dev/null
        account=$(eventually kubectl -n team create token default); admin=$(kubectl -n team create token lead)
        until_true kubectl -n team auth can-i get secrets --as system:serviceaccount:team:lead
        token=$($M token create --kubeconfig $KUBECONFIG)
        NODE=$(kubectl get nodes -o jsonpath='{.items[0].metadata.name}')
        try() {
            case $(curl -sk -m 20 -o /dev/null -w '%{http_code}' -X "$@") in 000|401|403) echo no;; *) echo yes;; esac
        }
        reach() {
            try "$@"
            for bearer in $account $admin $token; do try "$@" -H "Authorization: Bearer $bearer"; done
            try "$@" --cert $D/data/pki/kubelet.crt --key $D/data/pki/kubelet.key
        }
        nobody() { setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }
        echo "== bindings"
        kubectl get clusterrolebindings,rolebindings -A -l kubernetes.io/bootstrapping!=rbac-defaults \
            -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.subjects[*].name}{"\n"}{end}' |
            grep -E ' system:(node|bootstrap|(un)?authenticated|anonymous|serviceaccounts)' | cut -d ' ' -f 1
        echo "== ports"
        ss -Hltn | awk '{ print $4 }' | sed -E 's/^127.0.0.1:[3-6][0-9]{4}$/random/; s/.*://' | sort -u
        echo "== sockets"
        ss -Hlx | awk '{ print $5 }' | while read -r socket; do
            case $socket in @*) echo "$socket has no permissions";; /*) nobody test -w $socket && echo $socket;; esac
        done
        echo "== files"
        nobody find $D/data $D/state $KUBECONFIG ! -type l "(" -writable -o -type f -readable ")" 2>/dev/null

        """#

    @Test func nobodyReachesMoreThanThePageSays() throws {
        let root = URL(filePath: #filePath).appending(path: "../../../..").standardized
        let page = try String(contentsOf: root.appending(path: "Sources/Guide.docc/Security.md"), encoding: .utf8)
        let rows = page.split(separator: "\n").filter { $0.hasPrefix("| ") }.map { line in
            line.split(separator: "|").map { $0.trimmingCharacters(in: [" ", "`"]) }
        }
        var script = Self.prelude
        var expected = ["sockets": "", "files": ""]
        for row in rows {
            guard let port = Self.servers[row[0]] else { continue }
            let request = row[1].replacing("NODE", with: "$NODE").replacing(" ", with: " \"https://192.0.2.1:\(port)")
            script += "echo '== \(row[0]) \(row[1])'; reach \(request)\" | xargs\n"
            let answers = row.dropFirst(2).map { $0.hasPrefix("yes") ? "yes" : "no" }
            expected["\(row[0]) \(row[1])"] = answers.joined(separator: " ")
        }
        expected["ports"] = rows.map { $0[0] }.filter { Int($0) != nil || $0 == "random" }.sorted()
            .joined(separator: "\n")
        try #require(expected.count > 30)
        let output = try IsolatedMachine.run(script)
        for (name, text) in expected { #expect(output[name] == text, "\(name)") }
        let bindings = (output["bindings"] ?? "").split(separator: "\n")
        #expect(bindings.contains("martlet:node-proxier"), "\(output[""] ?? "")")
        #expect(bindings.filter { !$0.hasPrefix("kubeadm:") && !page.contains("`\($0)`") } == [])
    }
}
