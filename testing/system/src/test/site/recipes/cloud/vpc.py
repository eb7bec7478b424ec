"""Stands in for a VPC. It runs in the network namespace of the site's client, which is the nodes' gateway.

It answers for the instance metadata and for the stand-in of aws, and a route of its table is a route of the client.
POST /outage makes the API refuse every call, and DELETE /outage ends that. GET /tokens/INSTANCE says how many
tokens an instance has fetched, which is one for each call of the agent.
"""
import re
import subprocess
from collections import Counter
from http.server import BaseHTTPRequestHandler, HTTPServer

TABLE = "rtb-0a1b2c3d"
ADDRESSES = {f"i-node{number}": f"192.168.100.2{number}" for number in (1, 2, 3)}
INSTANCES = {address: instance for instance, address in ADDRESSES.items()}


class Vpc:
    def __init__(self):
        self.available = True
        self.routes = {}
        self.tokens = Counter()
        # The instances that may receive packets for an address that is not theirs.
        self.unchecked = set()

    def call(self, words):
        options = dict(zip(words, words[1:]))
        if "configure" in options:
            return ""
        if not self.available:
            raise LookupError("Unavailable")
        if options.get("--route-table-id", options.get("--route-table-ids", TABLE)) != TABLE:
            raise LookupError("InvalidRouteTableID.NotFound")
        destination = options.get("--destination-cidr-block")
        match options["ec2"]:
            case "modify-instance-attribute" if "--no-source-dest-check" in words:
                self.unchecked.add(options["--instance-id"])
            case "create-route" if destination not in self.routes:
                self.route(destination, options["--instance-id"])
            case "replace-route" if destination in self.routes:
                self.route(destination, options["--network-interface-id"].replace("eni-", "i-"))
            case "describe-route-tables":
                return self.routes.get(re.search("'(.*)'", options["--query"])[1], "")
            case _:
                raise LookupError("InvalidParameterValue")
        return ""

    def route(self, destination, instance):
        via = [destination, "via", ADDRESSES[instance]] if instance in self.unchecked else ["blackhole", destination]
        subprocess.run(["ip", "route", "replace", *via], check=True)
        self.routes[destination] = instance


class Requests(BaseHTTPRequestHandler):
    def do_PUT(self):
        vpc.tokens[INSTANCES[self.client_address[0]]] += 1
        self.answer(200, "token")

    def do_GET(self):
        if self.path.startswith("/tokens/"):
            self.answer(200, str(vpc.tokens[self.path.removeprefix("/tokens/")]))
            return
        instance = INSTANCES[self.client_address[0]]
        self.answer(200, instance.replace("i-", "eni-") if self.path.endswith("/interface-id") else instance)

    def do_POST(self):
        if self.path == "/outage":
            vpc.available = False
            self.answer(200, "")
            return
        try:
            self.answer(200, vpc.call(self.rfile.read(int(self.headers["Content-Length"])).decode().split()))
        except LookupError as refusal:
            self.answer(400, f"aws: {refusal}\n")

    def do_DELETE(self):
        vpc.available = True
        self.answer(200, "")

    def answer(self, status, text):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


vpc = Vpc()
subprocess.run(["ip", "address", "replace", "169.254.169.254/32", "dev", "lo"], check=True)
server = HTTPServer(("0.0.0.0", 80), Requests)
print("ready", flush=True)
server.serve_forever()
