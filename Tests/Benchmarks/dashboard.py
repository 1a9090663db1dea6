#!/usr/bin/python3
"""Measures the dashboard in Chromium: the time until the pod list has its first rows, and the frames while it scrolls.

Usage: dashboard.py URL CODE, with what `mctl dashboard` has printed.
"""

import statistics
import sys

from apiclient import report
from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import WebDriverWait

NOTE_FIRST_ROW = """
    window.firstRow = new Promise((resolve) => new MutationObserver((_, observer) => {
        if (!document.querySelector('.rows .row')) return;
        observer.disconnect();
        resolve(performance.now());
    }).observe(document, { childList: true, subtree: true }));
"""

# Three rows a frame is a fast flick of a wheel or a finger.
SCROLL = """
    const [table, done, times] = [document.querySelector('.table'), arguments[0], []];
    requestAnimationFrame(function step(time) {
        table.scrollTop += 120;
        if (times.push(time) <= 600) requestAnimationFrame(step);
        else done(times.slice(1).map((end, index) => end - times[index]));
    });
"""


def measure(driver, url, code):
    driver.get(f"{url}#/pods")
    driver.find_element(By.NAME, "token").send_keys(code + "\n")
    driver.find_element(By.CLASS_NAME, "rows")
    driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": NOTE_FIRST_ROW})
    for _ in range(5):
        driver.refresh()
        report("dashboard", "first data (ms)", driver.execute_async_script("firstRow.then(arguments[0])"))
        WebDriverWait(driver, 120).until(lambda _: "loading" not in driver.find_element(By.CLASS_NAME, "titles").text)

    pods = int(driver.find_element(By.CLASS_NAME, "table").get_attribute("aria-rowcount")) - 1
    percentiles = statistics.quantiles(driver.execute_async_script(SCROLL), n=100)
    for rank in 50, 95:
        report("dashboard", f"frames with {pods:,} pods, p{rank} (ms)", percentiles[rank - 1])


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    options = webdriver.ChromeOptions()
    for flag in ("headless", "no-sandbox", "disable-gpu", "disable-dev-shm-usage", "no-proxy-server"):
        options.add_argument(f"--{flag}")
    options.add_argument("--window-size=1360,1000")
    with webdriver.Chrome(service=Service("/usr/bin/chromedriver"), options=options) as driver:
        driver.implicitly_wait(60)
        driver.set_script_timeout(120)
        measure(driver, *sys.argv[1:])


if __name__ == "__main__":
    main()
