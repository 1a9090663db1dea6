"""Signing in, missing rights and a connection that breaks."""

import pathlib
import tempfile

from selenium.webdriver.common.keys import Keys

from browser import BrowserTest
from cluster import API_SERVER, Dashboard, Relay, config_map, create, field, is_running, mctl, set_data
from waiting import until

SERVED = "https://{}:{}/dashboard/".format(*API_SERVER)


class Access(BrowserTest):
    def serve(self, *flags, **options):
        dashboard = Dashboard(*flags, **options)
        self.addCleanup(dashboard.stop)
        # The page must leave before its server does, or the next test would see its errors.
        self.addCleanup(self.driver.get, "about:blank")
        return dashboard

    def assert_not_kept(self, secret):
        kept = self.run_script("return JSON.stringify([location.href, localStorage, sessionStorage, document.cookie])")
        self.assertNotIn(secret, kept)

    def test_the_code_signs_in_all_tabs_until_one_signs_out(self):
        dashboard = self.serve()
        self.driver.get(dashboard.url)
        self.see("label", "Sign-in code")
        self.photograph("sign-in")
        self.fill("[name=token]", "AAAA-AAAA-AAAA-AAAA" + Keys.ENTER)
        self.see(".note.bad")
        self.fill("[name=token]", dashboard.code + Keys.ENTER)
        self.see(".verdict")
        self.assert_not_kept(dashboard.code)

        first = self.driver.current_window_handle
        self.driver.switch_to.new_window("tab")
        self.appear("light")
        self.driver.get(f"{dashboard.url}#/nodes")
        self.see(".rows .row", "Ready")
        self.click("[aria-label='Sign out']")
        self.see(".sign-in")
        self.driver.close()
        self.driver.switch_to.window(first)
        self.see(".sign-in", "session has ended")

    def test_the_browser_that_mctl_opens_is_signed_in(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        script, opened = folder / "browser", folder / "opened"
        script.write_text(f'#!/bin/sh\necho "$1" > {opened}\n')
        script.chmod(0o700)
        dashboard = self.serve(browser=str(script))
        address = until(lambda: opened.exists() and opened.read_text().strip(), "the browser to be run")
        self.driver.get(address if "://" in address else f"file://{address}")
        self.see(".verdict")
        self.assertEqual(self.driver.current_url, dashboard.url)
        self.assertEqual(self.run_script("return document.querySelector('meta[name=session-key]')"), None)

    def test_the_api_server_shows_a_token_only_what_it_may_see(self):
        token = mctl("create", "token", "visitor")
        self.addCleanup(self.driver.get, "about:blank")
        self.driver.get(SERVED)
        self.see("label", "Bearer token")
        self.fill("[name=token]", "wrong" + Keys.ENTER)
        self.see(".note.bad")
        self.photograph("sign-in-served")
        self.fill("[name=token]", token + Keys.ENTER)
        self.see(".verdict", "In the namespace shop")
        self.see(".user", "visitor")
        self.see(".tile", "No access")
        self.assert_not_kept(token)
        self.photograph("overview-restricted")
        self.click("aside a", "Secrets")
        self.see(".state", "You do not have access")
        self.photograph("forbidden")
        self.click("aside a", "Deployments")
        self.click(".name", "web")
        self.see(".rows .row", "Running")
        self.assertEqual(self.all(".tools button"), [])
        self.click(".tabs a", "Logs")
        self.see(".state", "You do not have access")

        mctl("create", "role", "exec", "--verb=get,create", "--resource=pods/exec")
        mctl("create", "rolebinding", "exec", "--role=exec", "--serviceaccount=shop:visitor")
        visitor = "--as=system:serviceaccount:shop:visitor"
        until(lambda: "pods/exec" in mctl("auth", "can-i", "--list", visitor), "the right to begin")
        self.go("pods/shop/catalog-0")
        self.open_shell()
        self.see(".xterm-accessibility-tree", "#")
        self.click(".toolbar button", "Close the shell")
        mctl("delete", "rolebinding/exec", "role/exec")
        until(lambda: "pods/exec" not in mctl("auth", "can-i", "--list", visitor), "the right to end")
        self.click(".toolbar button", "Open a shell")
        self.see(".footnote", "is forbidden")

    def test_the_api_server_undoes_a_change_with_the_rights_of_the_token(self):
        create(config_map("lent", size="small"))
        set_data("lent", size="huge")
        mctl("create", "serviceaccount", "editor")
        mctl("create", "rolebinding", "editor", "--clusterrole=edit", "--serviceaccount=shop:editor")
        editor = "system:serviceaccount:shop:editor"
        until(lambda: "configmaps" in mctl("auth", "can-i", "--list", "--as", editor), "the right to begin")
        self.addCleanup(self.driver.get, "about:blank")
        self.driver.execute_cdp_cmd("Network.clearBrowserCookies", {})
        self.sign_in(f"{SERVED}#/configmaps/shop/lent?tab=history", mctl("create", "token", "editor"))
        self.click(".toolbar button", "Undo")
        self.see("dialog .added", "size: small")
        self.click("dialog footer button", "Undo")
        self.see(".change summary", editor)
        self.assertEqual(field("configmap/lent", ".data.size"), "small")

    def test_a_shell_ends_with_mctl(self):
        dashboard = self.serve()
        self.sign_in(f"{dashboard.url}#/pods/shop/catalog-0", dashboard.code)
        self.open_shell()
        self.see(".xterm-accessibility-tree", "#")
        self.press("busybox sleep 4712", Keys.ENTER)
        self.until(lambda: is_running("sleep 4712"), "the command to run")
        dashboard.stop()
        until(lambda: not is_running("sleep 4712"), "the command to end")

    def test_a_shell_ends_if_its_page_leaves_during_its_start(self):
        dashboard = self.serve()
        self.sign_in(f"{dashboard.url}#/pods/shop/catalog-0", dashboard.code)
        self.run_script(
            """
            window.WebSocket = class extends WebSocket {
              constructor(address, protocols) {
                const url = new URL(address);
                url.searchParams.set('command', 'echo > /dev/shm/started; exec busybox sleep 4713');
                super(url, protocols);
                this.addEventListener('open', () => setTimeout(() => this.close(), 5));
              }
            };
            """
        )
        self.open_shell()
        until(lambda: "started" in mctl("exec", "catalog-0", "--", "ls", "/dev/shm"), "the command to start")
        until(lambda: not is_running("sleep 4713"), "the command to end")

    def test_a_broken_connection_is_shown_and_mended(self):
        relay = Relay()
        self.addCleanup(relay.cut)
        dashboard = self.serve("--server", relay.url)
        self.sign_in(f"{dashboard.url}#/configmaps?namespace=shop", dashboard.code)
        self.see(".rows .row", "settings")
        relay.cut()
        self.see(".banner", "The connection is lost")
        self.see(".stale .rows .row", "settings")
        self.photograph("disconnected")
        create(config_map("meanwhile"))
        relay.mend()
        self.see(".rows .row", "meanwhile")
        self.gone(".banner")
        relay.cut()
        self.click(".name", "meanwhile")
        self.see(".banner", "The connection is lost")
        relay.mend()
        self.see(".tools button", "Edit")
        dashboard.stop()
        self.see(".banner", "mctl dashboard")
