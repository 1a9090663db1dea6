"""Everyday tasks are done in the browser alone. mctl only prepares the cluster, and checks the result."""

import json

from selenium.webdriver.common.keys import Keys

from browser import SignedInTest
from cluster import config_map, create, field, is_running, mctl, set_data

APPLICATION = """# The label is not the namespace.
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    namespace: elsewhere
  name: motto
data: {text: hello}
---
{"metadata": {"name": "motto", "ownerReferences": []}, "kind": "ServiceAccount", "apiVersion": "v1"}
"""
WORKLOAD = """---
apiVersion: v1
kind: Pod
metadata: {name: motto}
spec:
  containers:
  - {name: first, image: a}
  - name: second
    image: a
    ports:
    - containerPort: 0
"""


class Tasks(SignedInTest):
    def confirm(self, verb):
        self.click("dialog footer button", verb)
        self.gone("dialog")

    def write(self, text):
        self.edit(lambda _: text)

    def test_objects_are_created(self):
        self.go("configmaps?namespace=shop")
        self.click(".tools button", "Create")
        self.click("dialog button", "Preview")
        self.see("dialog .added", "key: value")
        self.click("dialog button", "Back")
        self.write(APPLICATION.replace("data: {", "dota: {"))
        self.see_diagnostic("dota", 'unknown field "dota"')
        self.write(APPLICATION + WORKLOAD)
        self.see_diagnostic("containerPort: 0", "Required value")
        self.photograph("create")
        self.write(APPLICATION)
        self.see("dialog h3", "ServiceAccount motto in shop")
        self.photograph("create-preview")
        self.assertEqual(mctl("get", "configmap/motto", "--ignore-not-found"), "")
        self.confirm("Create")
        self.see(".value", "hello")
        self.assertEqual(field("serviceaccount/motto", ".metadata.namespace"), "shop")

    def test_a_command_is_run_in_a_container(self):
        self.go("pods/shop/catalog-0")
        self.open_shell()
        self.see(".xterm-accessibility-tree", "#")
        self.press("echo $((6 * 7)) in $HOSTNAME", Keys.ENTER)
        self.see(".xterm-accessibility-tree", "42 in catalog-0")
        self.press("stty size", Keys.ENTER)
        self.see(".xterm-accessibility-tree", f"{len(self.all('.xterm-accessibility-tree > div'))} 1")
        self.photograph("terminal")
        self.press("exit 3", Keys.ENTER)
        self.see(".footnote", "The shell has ended with the status 3.")

        self.click(".toolbar button", "Open a shell")
        self.gone(".xterm-accessibility-tree", "exit 3")
        self.see(".xterm-accessibility-tree", "#")
        self.press("busybox sleep 4711", Keys.ENTER)
        self.until(lambda: is_running("sleep 4711"), "the command to run")
        self.click(".tabs a", "Summary")
        self.until(lambda: not is_running("sleep 4711"), "the command to end with its tab")

    def test_a_bad_release_is_rolled_back(self):
        mctl("create", "deployment", "release", "--image", "martlet.local/hello:1", "--replicas", "0")
        self.addCleanup(mctl, "delete", "deployment/release")
        self.go("deployments.apps/shop/release")
        self.see(".facts div", "Revision1")
        mctl("set", "image", "deployment/release", "*=martlet.local/hello:broken")
        self.see(".facts div", "Revision2")
        mctl("annotate", "deployment/release", "kubernetes.io/change-cause=a bad idea")
        self.see(".tab", "a bad idea")
        self.click(".tools button", "Roll back")
        self.see("dialog .removed", "hello:broken")
        self.count("dialog .added", 1)
        self.photograph("roll-back")
        self.confirm("Roll back")
        self.see(".facts div", "Revision3")
        self.see(".facts", "martlet.local/hello:1")
        self.assertNotIn("a bad idea", field("deployment/release", ".metadata.annotations"))
        mctl("rollout", "pause", "deployment/release")
        self.see(".tab", "Deployment is paused")
        self.click(".tools button", "Restart")
        self.see("dialog .note", "is paused")

    def test_a_change_is_undone_and_a_deletion_names_the_command(self):
        manifest = json.dumps(config_map("undone", size="small"))
        mctl("apply", "--server-side", "--field-manager", "helm", "-f", "-", stdin=manifest)
        set_data("undone", size="huge", extra="yes")
        self.go("configmaps/shop/undone?tab=history")
        self.click(".toolbar button", "Undo")
        self.see("dialog .added", "size: small")
        self.photograph("undo")
        self.assertEqual(field("configmap/undone", ".data.size"), "huge")
        self.confirm("Undo")
        self.see(".change .removed", "size: huge")
        self.assertEqual(field("configmap/undone", ".data"), '{"size":"small"}')
        self.see(".change summary", "back to before")
        mctl("apply", "--server-side", "--field-manager", "helm", "-f", "-", stdin=manifest.replace("small", "large"))

        mctl("delete", "configmap/undone")
        self.see(".toolbar", "To bring it back")
        self.assertEqual(self.all(".toolbar button", "Undo"), [])
        mctl(*self.see(".command code").text.split()[1:])
        self.see(".tabs", "Summary")

    def test_an_undo_takes_back_only_the_change_that_it_has_shown(self):
        create(config_map("raced", size="small"))
        set_data("raced", size="large")
        self.go("configmaps/shop/raced?tab=history")
        self.click(".toolbar button", "Undo")
        self.see("dialog .added", "size: small")
        set_data("raced", size="huge")
        self.click("dialog footer button", "Undo")
        self.see("dialog .note", "nothing was undone")
        self.assertEqual(field("configmap/raced", ".data.size"), "huge")

    def test_a_node_is_drained_within_the_budgets_and_uncordoned(self):
        # The node has no kubelet, so its pod must not need one to end.
        pod = {"nodeName": "spare", "terminationGracePeriodSeconds": 0, "containers": [{"name": "a", "image": "a"}]}
        create(
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "spare"},
             "spec": {"taints": [{"key": "spare", "effect": "NoSchedule"}]}},
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "lone", "labels": {"app": "lone"}}, "spec": pod},
            {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "lone"},
             "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "lone"}}}},
        )
        self.addCleanup(mctl, "delete", "node/spare")
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        mctl("patch", "pod/lone", "--subresource", "status", "-p", json.dumps({"status": status}))
        self.go("nodes/-/spare")
        self.click(".tools button", "Drain")
        self.see("dialog li", "No controller will replace it")
        self.assertEqual(self.all("dialog footer button", "Drain"), [])
        self.photograph("drain")
        self.click("dialog .check")
        self.click("dialog footer button", "Drain")
        self.see("dialog li", "disruption budget")
        self.photograph("drain-waiting")
        self.assertEqual(field("node/spare", ".spec.unschedulable"), "true")
        # A pod that comes despite the cordon is left alone, as its replacements would be evicted without end.
        create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "late"}, "spec": pod})
        mctl("delete", "pdb/lone")
        self.gone("dialog")
        mctl("delete", "pod/late")
        self.see(".card", "There are no pods")
        self.click(".tools button", "Uncordon")
        self.confirm("Uncordon")
        self.see(".tools button", "Cordon")
        self.assertEqual(field("node/spare", ".spec.unschedulable"), "")

    def test_a_cron_job_is_run_and_its_log_is_read(self):
        self.go("cronjobs.batch/shop/report")
        self.click(".tools button", "Run now")
        self.see("dialog .added", "echo done")
        self.photograph("run")
        self.confirm("Run")
        self.see("h1", "report-manual-")
        self.click(".tabs a", "Logs")
        self.see(".log", "done")
        self.go("cronjobs.batch/shop/report")
        self.see(".rows .row", "report-manual-")
        self.photograph("summary-cronjobs")

    def test_several_rows_are_deleted_but_none_that_the_filter_hides(self):
        create(*(config_map(name) for name in ("litter-a1", "litter-a2", "litter-a3", "litter-b1")))
        self.go("configmaps?namespace=shop&filter=litter-")
        self.count(".rows .row", 4)
        self.click(".tools button", "Select")
        self.click(".head input")
        self.click("[aria-label='Select litter-a3']")
        self.see(".selection", "3 selected")
        self.photograph("selection")
        self.fill("[name=filter]", "litter-a")
        self.see(".selection", "2 selected")
        self.click(".selection button", "Delete")
        self.count("dialog li", 2)
        self.photograph("delete-several")
        self.confirm("Delete")
        self.fill("[name=filter]", "litter-")
        self.count(".rows .row", 2)
        self.assertEqual([name.text for name in self.all(".rows .name")], ["litter-a3", "litter-b1"])

    def test_an_ingress_is_found_and_followed_to_its_pods(self):
        self.go("nodes")
        self.click(".go-to")
        self.press("catal")
        self.see("dialog li", "StatefulSet in shop")
        self.photograph("search")
        self.fill("dialog input", "ing shop")
        self.see("dialog [aria-selected=true]", "Ingress in shop")
        self.press(Keys.ENTER)
        self.see(".fields a[href='http://shop.example.com/catalog']")
        self.photograph("summary-ingresses")
        self.click(".fields a[href*=services]", "web")
        self.count(".fields tr", 2, "Readyweb-")
        self.see(".fields tr", "80/TCP8080")
        self.photograph("summary-services")

    def test_the_pod_that_uses_most_memory_is_found(self):
        self.go("pods")
        self.see(".rows .row", "iB")

        def sort():
            self.click(".head button", "Memory")
            return self.all("[aria-sort=descending]", "Memory")

        # A click can miss, since the columns move whenever the crashing pod gains or loses its cause.
        self.until(sort, "the rows to be sorted")
        cells = self.run_script("return [...document.querySelectorAll('.rows .row > div')].map((it) => it.textContent)")
        sizes = [float(cell[:-4]) * 1024 ** "KMG".index(cell[-3]) for cell in cells if cell.endswith("iB")]
        self.assertGreater(len(sizes), 2)
        self.assertEqual(sizes, sorted(sizes, reverse=True))
        self.photograph("usage")
        self.go("nodes")
        self.see(".rows .row", "iB · ")

    def test_the_rights_of_a_service_account_are_looked_up(self):
        self.go("serviceaccounts/shop/visitor")
        self.click(".rows .name", "look")
        self.see(".fields tr", "ServiceAccountvisitor")
        self.see(".fields tr", "deploymentsappsget, list, watch")
        self.photograph("summary-rolebindings")

    def test_a_phone_shows_namespaces_whole_events_and_the_map(self):
        message = "The disk is slow. " * 20 + "That is all."
        create({
            "apiVersion": "v1", "kind": "Event", "metadata": {"name": "long"}, "reason": "Talkative",
            "message": message, "involvedObject": {"kind": "Pod", "namespace": "shop", "name": "catalog-0"},
        })
        is_whole = """
            return [...document.querySelectorAll(arguments[0])].every((node) => node.scrollWidth <= node.clientWidth
                && node.scrollHeight <= node.clientHeight + 1 && node.getBoundingClientRect().right <= innerWidth);
        """
        self.go("events?filter=talkative")
        for appearance in ("light", "phone"):
            self.resize(appearance)
            for text in ("That is all.", "pod/catalog-0", "shop"):
                self.see(".rows .row > div", text)
            self.assertTrue(self.run_script(is_whole, ".rows .row, .rows .row > div"))
        self.go("deployments.apps")
        self.see(".rows .place", "shop")
        self.go("map")
        self.see(".outline li:has(> .gateways) li:has(> .httproutes) li:has(> .services) .pods", "catalog-0")
        self.assertTrue(self.run_script(is_whole, ".box, .box .label"))
        self.photograph("map-all")
