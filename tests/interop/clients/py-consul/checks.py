"""Checks with py-consul. The argument is the URL of a member."""

import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer

from consul import Check, Consul, NotFound
from conversation import answer, equal, member


def keys(client):
    equal([client.kv.put("k/a", "1", cas=0), client.kv.put("k/a", "again", cas=0)], [True, False])
    client.kv.put("k/deep/b", b"\x00\xff", flags=2**64 - 1)
    index, entry = client.kv.get("k/a")
    equal([int(index), entry["Value"]], [entry["ModifyIndex"], b"1"])
    equal([client.kv.put("k/a", value, cas=entry["ModifyIndex"]) for value in "23"], [True, False])
    listed = client.kv.get("k/", recurse=True)[1]
    equal([(each["Value"], each["Flags"]) for each in listed], [(b"2", 0), (b"\x00\xff", 2**64 - 1)])
    equal(client.kv.get("k/", keys=True, separator="/")[1], ["k/a", "k/deep/"])
    equal([client.kv.delete("k/", recurse=True), client.kv.get("k/a")[1]], [True, None])


def transaction(client):
    operations = [{"KV": {"Verb": "set", "Key": "t", "Value": "MQ=="}}, {"KV": {"Verb": "get", "Key": "t"}}]
    equal([each["KV"]["Value"] for each in client.txn.put(operations)["Results"]], [None, "MQ=="])


def blocking(client):
    client.kv.put("b", "old")
    index = client.kv.get("b")[0]
    equal(client.kv.get("b", index=index, wait="100ms")[0], index)
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(connect().kv.get, "b", index=index, wait="5m")
        client.kv.put("b", "new")
        equal(waiting.result(timeout=30)[1]["Value"], b"new")


def sessions(client):
    holder, successor = (client.session.create(name=name, lock_delay=0, ttl=30, behavior="delete") for name in "ab")
    equal(client.session.renew(holder)["TTL"], "30s")
    equal([client.kv.put("lock", "v", acquire=each) for each in (holder, successor)], [True, False])
    equal(client.kv.get("lock")[1]["Session"], holder)
    client.session.destroy(holder)
    equal([client.kv.get("lock")[1], client.session.info(holder)[1]], [None, None])
    equal([client.kv.put("lock", "v", acquire=successor), client.kv.put("lock", "v", release=successor)], [True, True])
    try:
        client.session.renew(holder)
    except NotFound:
        return
    raise AssertionError("a destroyed session was renewed")


def services(client):
    client.agent.service.register("web", service_id="web1", port=80, tags=["blue"], check=Check.ttl("1m"))
    equal(client.health.service("web", passing=True)[1], [])
    equal(client.agent.check.ttl_pass("service:web1", notes="fine"), True)
    equal([each["Service"]["Port"] for each in client.health.service("web", passing=True, tag="blue")[1]], [80])
    equal(client.agent.checks()["service:web1"]["Output"], "fine")
    equal(client.catalog.services()[1]["web"], ["blue"])
    client.agent.service.deregister("web1")
    equal([client.agent.services(), client.catalog.service("web")[1]], [{}, []])


def probes(client):
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200 if self.headers["X-Probe"] == "yes" else 500)
            self.end_headers()

    def until(status):
        index, checks = client.health.checks("probed")
        while [each["Status"] for each in checks] != [status, status]:
            index, checks = client.health.checks("probed", index=index)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        http = Check.http(f"http://127.0.0.1:{server.server_port}/", "1s", header={"X-Probe": ["yes"]})
        client.agent.service.register("probed", check=http, extra_checks=[Check.tcp(*server.server_address, "1s")])
        until("passing")
        server.shutdown()
    until("critical")
    client.agent.service.deregister("probed")


def members(client):
    equal(sorted(each["Name"] for each in client.agent.members()), ["n1", "n2", "n3"])
    equal([each["Node"] for each in client.catalog.nodes()[1]], ["n1", "n2", "n3"])
    equal(client.status.leader() in client.status.peers(), True)


def connect():
    return Consul(host=member.hostname, port=member.port)


answer(lambda name: globals()[name](connect()))
