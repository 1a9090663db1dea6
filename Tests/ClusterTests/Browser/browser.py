"""One Chromium for all tests of the dashboard, and the words in which they speak to it.

The tests need the cluster and the variables of Transcripts/Dashboard/browser.txt.
"""

import atexit
import base64
import functools
import os
import pathlib
import unittest

from selenium import webdriver
from selenium.common import exceptions
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys

from cluster import Dashboard
from waiting import WaitError, until

APPEARANCES = {"phone": (390, 780, "light"), "dark": (1360, 860, "dark"), "light": (1360, 860, "light")}
# The dark appearance has the size of the light one, and changing the colours makes the browser compute all styles anew.
SHOWS_DARK = os.environ.get("DARK") == "yes" or bool(os.environ.get("SCREENSHOTS"))

# Live updates may replace or cover an element between finding and using it.
PASSING = (
    exceptions.StaleElementReferenceException,
    exceptions.ElementClickInterceptedException,
    exceptions.ElementNotInteractableException,
    exceptions.JavascriptException,
)

FITS = """
    return [...document.querySelectorAll('html, main, dialog')].every((node) => node.scrollWidth <= node.clientWidth);
"""

FIND = """
    const [selector, text] = arguments;
    return [...document.querySelectorAll(selector)]
        .filter((node) => node.checkVisibility() && !node.disabled && node.textContent.includes(text));
"""


@functools.cache
def chromium():
    options = webdriver.ChromeOptions()
    # This build has no windows or services around the page, and so has less to do.
    options.binary_location = "/usr/lib/chromium/chromium-headless-shell"
    for flag in ("headless", "no-sandbox", "disable-gpu", "disable-dev-shm-usage", "no-proxy-server"):
        options.add_argument(f"--{flag}")
    # Fewer processes exchange fewer messages.
    for flag in ("in-process-gpu", "enable-features=NetworkServiceInProcess2", "disable-software-rasterizer"):
        options.add_argument(f"--{flag}")
    options.accept_insecure_certs = True
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    driver = webdriver.Chrome(service=Service("/usr/bin/chromedriver"), options=options)
    atexit.register(driver.quit)
    return driver


@functools.cache
def shared_dashboard():
    dashboard = Dashboard()
    atexit.register(dashboard.stop)
    return dashboard


def save_screenshot(name):
    """Takes a picture if $SCREENSHOTS names a folder for it. Pictures cost much time, and no test looks at them."""
    if folder := os.environ.get("SCREENSHOTS"):
        os.makedirs(folder, exist_ok=True)
        image = chromium().execute_cdp_cmd("Page.captureScreenshot", {"optimizeForSpeed": True})
        pathlib.Path(folder, f"{name}.png").write_bytes(base64.b64decode(image["data"]))


class BrowserTest(unittest.TestCase):
    """A test that fails if the page logs an error, which includes any violation of the content security policy."""

    def setUp(self):
        self.driver = chromium()
        self.appear("light")

    def tearDown(self):
        # The browser also logs each request to the cluster that is refused or cut off, which the page must handle.
        expected = ("/k8s/", "/streams ", "/session ", "/why", "/undo")
        errors = [
            entry["message"]
            for entry in self.driver.get_log("browser")
            if entry["level"] == "SEVERE"
            and not (entry["source"] == "network" and any(path in entry["message"] for path in expected))
        ]
        self.assertEqual(errors, [])

    def run_script(self, script, *arguments):
        return self.driver.execute_script(script, *arguments)

    def until(self, condition, description):
        def attempt():
            try:
                return condition()
            except PASSING:
                return None

        try:
            return until(attempt, description)
        except (TimeoutError, WaitError) as error:
            save_screenshot(f"failed-{self._testMethodName}")
            raise AssertionError(f"{error}\n{self.driver.current_url} shows:\n{self.text()[-2000:]}") from None

    def all(self, selector, text=""):
        """Returns the visible and enabled elements that contain a text, without waiting."""
        return self.run_script(FIND, selector, text)

    def see(self, selector, text=""):
        return self.until(lambda: self.all(selector, text), f"{selector} with {text!r}")[0]

    def gone(self, selector, text=""):
        self.until(lambda: not self.all(selector, text), f"no {selector} with {text!r}")

    def count(self, selector, number, text=""):
        self.until(lambda: len(self.all(selector, text)) == number, f"{number} of {selector} with {text!r}")

    def click(self, selector, text=""):
        self.until(lambda: [node.click() for node in self.all(selector, text)[:1]], f"to click {selector} {text!r}")

    def fill(self, selector, text):
        self.see(selector).send_keys(Keys.CONTROL, "a", Keys.NULL, text or Keys.BACKSPACE)

    def edit(self, change):
        """Changes the text of the open editor with a function, and asks for the preview."""
        editor = self.see(".CodeMirror")
        text = self.run_script("return arguments[0].CodeMirror.getValue()", editor)
        self.run_script("arguments[0].CodeMirror.setValue(arguments[1])", editor, change(text))
        self.click("dialog button", "Preview")

    def see_diagnostic(self, line, message):
        self.see(".CodeMirror-code > div:has(.invalid-line) .CodeMirror-line", line)
        self.see(".CodeMirror-code > div:has(.invalid-line) .diagnostic", message)

    def open_shell(self):
        self.click(".tabs a", "Terminal")
        # The terminal draws on a canvas. Only for a screen reader does it also put its text into the page.
        self.click(".toolbar .check", "Screen reader")
        self.click(".toolbar button", "Open a shell")

    def press(self, *keys):
        webdriver.ActionChains(self.driver).send_keys(*keys).perform()

    def text(self):
        return self.driver.find_element(By.TAG_NAME, "body").text

    def sign_in(self, url, secret):
        self.driver.get(url)
        self.fill("[name=token]", secret + Keys.ENTER)
        self.see(".shell")

    def go(self, route):
        """Follows a link within the dashboard, and waits until the page has noticed."""
        self.driver.execute_async_script(
            """
            const [hash, done] = arguments;
            if (location.hash === hash) return done();
            addEventListener('hashchange', () => done(), { once: true });
            location.hash = hash;
            """,
            f"#/{route}",
        )

    def appear(self, appearance):
        self.driver.execute_cdp_cmd("Emulation.setFocusEmulationEnabled", {"enabled": True})
        *_, scheme = APPEARANCES[appearance]
        features = {"prefers-color-scheme": scheme, "prefers-reduced-motion": "reduce"}
        self.driver.execute_cdp_cmd(
            "Emulation.setEmulatedMedia", {"features": [{"name": n, "value": v} for n, v in features.items()]}
        )
        self.resize(appearance)

    def resize(self, appearance):
        width, height, _ = APPEARANCES[appearance]
        self.driver.execute_cdp_cmd(
            "Emulation.setDeviceMetricsOverride",
            {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False},
        )

    def photograph(self, name):
        """Shows the page in each appearance, and checks that it fits the width of the window."""
        self.gone(".loading")
        change, appearances = (self.appear, APPEARANCES) if SHOWS_DARK else (self.resize, ["phone", "light"])
        for appearance in appearances:
            change(appearance)
            self.until(lambda: self.run_script(FITS), f"{name} to fit the window in the appearance {appearance}")
            save_screenshot(f"{name}-{appearance}")


class SignedInTest(BrowserTest):
    """A test that begins with an administrator's session of the shared `mctl dashboard`."""

    def setUp(self):
        super().setUp()
        dashboard = shared_dashboard()
        if not self.driver.current_url.startswith(dashboard.url):
            self.driver.get(dashboard.url)
        self.see(".shell, .sign-in")
        if self.all(".sign-in"):
            self.sign_in(dashboard.url, dashboard.code)
        self.run_script("document.querySelector('dialog')?.close()")
