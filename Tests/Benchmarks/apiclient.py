"""A client with which benchmarks fill an API server: kubectl would take longer than what they measure."""
import base64, http.client, json, os, re, ssl, threading
from concurrent.futures import ThreadPoolExecutor


def report(row, measure, value, contender=None):
    """Records a reading, as the function in common.sh does."""
    line = f"{row}\t{contender or os.environ['CONTENDER']}\t{measure}\t{value:f}"
    print(line, flush=True)
    with open(os.environ["RESULTS"], "a") as results: print(line, file=results)


class Client:
    def __init__(self):
        """Reads the kubeconfig in the script's directory, beside which it puts the client's certificate."""
        directory = os.environ["D"]
        text = open(directory + "/kubeconfig").read()

        def field(name): return re.search(name + r'"?: *"?([^"\s]+)', text)[1]
        with open(directory + "/client.pem", "wb") as pem:
            for part in ("certificate", "key"): pem.write(base64.b64decode(field(f"client-{part}-data")))
        self.context = ssl.create_default_context(cadata=base64.b64decode(field("certificate-authority-data")).decode())
        self.context.load_cert_chain(directory + "/client.pem")
        self.host, self.own = field("server").removeprefix("https://"), threading.local()

    def send(self, method, path, body=None):
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        return self.exchange(method, path, body and json.dumps(body), kind)

    def apply(self, path, yaml):
        return self.exchange("PATCH", path + "?fieldManager=bench", yaml, "application/apply-patch+yaml")

    def exchange(self, method, path, body, kind):
        if not hasattr(self.own, "server"): self.own.server = http.client.HTTPSConnection(self.host, context=self.context)
        self.own.server.request(method, path, body, {"content-type": kind})
        response = self.own.server.getresponse()
        text = response.read()
        assert response.status < 300, text
        return json.loads(text)

    def send_all(self, requests):
        with ThreadPoolExecutor(8) as threads:
            for _ in threads.map(lambda request: self.send(*request), requests): pass
