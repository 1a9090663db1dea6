"""A client that follows objects for as long as the sequence lasts, as an operator's informer does."""
import itertools
import threading
import time

from api import Unavailable


class Watcher:
    """It lists once, and again only when a server tells it to. If revisions go back unannounced, it stays wrong."""

    def __init__(self, path, servers, before_event=lambda: None, before_watch=lambda: None):
        """The two functions may take their time, to make it slow."""
        self.path = path
        self.servers = servers
        self.names = frozenset()
        self.version = None
        self.expirations = 0
        self.before_event, self.before_watch = before_event, before_watch
        self.is_wanted = True
        threading.Thread(target=self._run, daemon=True).start()

    def _run(self):
        for turn in itertools.takewhile(lambda _: self.is_wanted, itertools.count()):
            try:
                if servers := self.servers():
                    self._follow(servers[turn % len(servers)])
            except Unavailable as error:
                if error.status in (410, 504):
                    self.version = None
                    self.expirations += 1
            time.sleep(0.2)

    def _follow(self, server):
        if not self.version:
            answer = server.request("GET", self.path)
            self.names = frozenset(item["metadata"]["name"] for item in answer["items"])
            self.version = answer["metadata"]["resourceVersion"]
        self.before_watch()
        for event in server.watch(f"{self.path}?watch=1&timeoutSeconds=1&resourceVersion={self.version}"):
            self.before_event()
            if event["type"] == "ERROR":
                raise Unavailable("the watch has failed", event["object"].get("code"))
            metadata = event["object"]["metadata"]
            name = {metadata["name"]}
            self.names = self.names - name if event["type"] == "DELETED" else self.names | name
            self.version = metadata["resourceVersion"]

    def stop(self):
        self.is_wanted = False
