"""Changes are previewed before they are made, and the past can be looked at."""

import math
import time

from selenium.webdriver.common.keys import Keys

from browser import SignedInTest
from cluster import config_map, create, field, mctl, set_data
from waiting import until


class Actions(SignedInTest):
    def replace(self, old, new):
        def change(text):
            self.assertNotIn("managedFields", text)
            self.assertIn(old, text)
            return text.replace(old, new)

        self.edit(change)

    def test_a_deployment_is_scaled_restarted_and_deleted(self):
        mctl("create", "deployment", "brief", "--image", "martlet.local/hello:1", "--replicas", "0")
        self.go("deployments.apps/shop/brief")
        self.click(".tools button", "Scale")
        self.fill("[name=replicas]", "1")
        self.see("dialog .added", "replicas: 1")
        self.photograph("scale")
        self.assertEqual(field("deployment/brief", ".spec.replicas"), "0")
        self.click("dialog footer button", "Scale")
        self.count(".rows .row", 1, "Running")

        self.click(".tools button", "Restart")
        self.see("dialog .added", "restartedAt")
        self.assertEqual(field("deployment/brief", ".spec.template.metadata.annotations"), "")
        self.click("dialog footer button", "Restart")
        self.gone("dialog")
        self.assertIn("restartedAt", field("deployment/brief", ".spec.template.metadata.annotations"))

        self.click(".tools button", "Delete")
        self.see("dialog .command", "mctl -n shop undo deployments.apps/brief")
        self.photograph("delete")
        self.assertEqual(field("deployment/brief", ".metadata.deletionTimestamp"), "")
        self.click("dialog footer button", "Delete")
        self.see(".rows .row", "payments")
        self.gone(".rows .row", "brief")

    def test_an_edit_is_checked_previewed_and_applied(self):
        create(config_map("edited", size="small"))
        self.go("configmaps/shop/edited")
        self.click(".tools button", "Edit")
        self.see(".cm-atom", "size")
        self.replace("size: small", "size: a: b")
        self.see_diagnostic("size: a: b", "bad indentation")
        self.replace("size: a: b", "size: large\n  port: 80")
        self.see_diagnostic("port: 80", "cannot unmarshal number")
        self.replace("port: 80", "no/key: small")
        self.see_diagnostic("no/key", "a valid config key must")
        self.photograph("edit")
        self.replace("\n  no/key: small", "")
        self.see("dialog .removed", "size: small")
        self.see("dialog .added", "size: large")
        self.photograph("edit-preview")
        self.assertEqual(field("configmap/edited", ".data.size"), "small")
        self.click("dialog button", "Apply")
        self.see(".value", "large")

    def test_an_edit_does_not_overwrite_that_of_someone_else(self):
        create(config_map("contested", owner="nobody"))
        self.go("configmaps/shop/contested")
        self.click(".tools button", "Edit")
        self.replace("owner: nobody", "owner: me")
        self.see("dialog .added", "owner: me")
        set_data("contested", owner="them")
        self.click("dialog button", "Apply")
        self.see("dialog .note", "Someone else has changed")
        self.see("dialog .added", "owner: them")
        self.photograph("edit-conflict")
        self.assertEqual(field("configmap/contested", ".data.owner"), "them")
        self.click("dialog button", "Start again")
        self.replace("owner: them", "owner: us")
        self.click("dialog button", "Apply")
        self.see(".value", "us")


class Past(SignedInTest):
    def test_the_slider_shows_an_earlier_time_and_its_differences(self):
        create(config_map("past-changed", word="before"), config_map("past-deleted"))
        # The slider counts whole seconds, so one must lie between the two states.
        moment = math.ceil(time.time()) + 1
        until(lambda: time.time() > moment + 1, "the moment to pass")
        set_data("past-changed", word="after")
        mctl("delete", "configmap", "past-deleted")
        create(config_map("past-created"))

        self.go("configmaps?namespace=shop&filter=past-")
        self.click("button", "Time travel")
        slider = self.see(".timeline input:focus")
        # At its right end, the slider moves with the clock.
        self.press(Keys.ARROW_LEFT)
        self.press(Keys.ARROW_LEFT * (int(slider.get_attribute("value")) - moment))
        for fate in ("changed", "deleted", "created"):
            self.see(f".row.{fate}", f"past-{fate}")
        self.see(".timeline.past", "read-only")
        self.photograph("past-list")

        self.click(".name", "past-changed")
        self.see(".value", "before")
        self.assertEqual(self.all(".tools button"), [])
        self.click(".tabs a", "Difference to now")
        self.see(".added", "word: after")
        self.photograph("past-difference")
        self.click("aside a", "Map")
        self.see(".box.services", "web")
        self.click("aside a", "Overview")
        self.see("h1", " ready")
        self.click("button", "Return to now")
        self.gone(".timeline")

        self.go("configmaps/shop/past-changed?tab=history")
        self.see(".change .removed", "word: before")
        self.see(".change summary", mctl("auth", "whoami", "-o", "jsonpath={..username}"))
        self.photograph("history")
        mctl(*self.see(".command code").text.split()[1:])
        self.see(".change .removed", "word: after")

    def test_a_time_before_the_history_is_explained(self):
        self.go("pods?at=2001-01-01T00:00:00Z")
        self.see(".state", "does not reach back")
        self.click(".state a", "Return to now")
        self.see(".rows")
