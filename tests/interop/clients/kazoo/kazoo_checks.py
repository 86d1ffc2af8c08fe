"""Checks with kazoo. Each gets three clients, one at each member, and a part of the tree to itself."""

import os
import queue
import subprocess
import sys
import time
from concurrent.futures import Future
from threading import Event, Thread

from driver import answer, ask
from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import BadArgumentsError, BadVersionError, NoAuthError, RolledBackError, RuntimeInconsistency
from kazoo.recipe.cache import TreeCache, TreeEvent
from kazoo.security import make_digest_acl

addresses = sys.argv[1].split(",")
timeout_s = 30


def equal(got, want):
    if got != want:
        raise AssertionError(f"got {got!r}, want {want!r}")


def until(read, want):
    """A member may lag behind the one at which another client wrote."""
    end = time.monotonic() + timeout_s
    while (got := read()) != want and time.monotonic() < end:
        time.sleep(0.02)
    equal(got, want)


def refused(error, call, *args):
    try:
        call(*args)
    except error:
        return
    raise AssertionError(f"no {error.__name__}")


def beside(call, *args):
    """Makes a call in a daemon thread, which does not keep the program from exiting."""
    future = Future()

    def run():
        try:
            future.set_result(call(*args))
        except Exception as error:
            future.set_exception(error)

    Thread(target=run, daemon=True).start()
    return future


def results(futures):
    return [future.result(timeout_s) for future in futures]


def words(*clients):
    equal([client.command(b"ruok") for client in clients], ["imok"] * 3)
    equal(sum("Mode: leader" in client.command(b"srvr") for client in clients), 1)
    equal(clients[0].server_version()[:2], (3, 9))


def transactions(a, b, _):
    equal(a.transaction().commit(), [])
    with a.transaction() as both:
        both.create("/x", b"1")
        both.set_data("/x", b"2", version=0)
    failing = b.transaction()
    failing.create("/y")
    failing.check("/x", 0)
    failing.delete("/x")
    equal([type(result) for result in failing.commit()], [RolledBackError, BadVersionError, RuntimeInconsistency])
    data, stat = b.get("/x")
    equal((data, stat.version, stat.mzxid, b.exists("/y")), (b"2", 1, stat.czxid, None))


def acls(a, b, _):
    acl = [make_digest_acl("ann", "secret", all=True)]
    a.create("/private", b"1", acl=acl)
    b.sync("/private")
    refused(NoAuthError, b.get, "/private")
    b.add_auth("digest", "ann:wrong")
    refused(NoAuthError, b.set, "/private", b"2")
    b.add_auth("digest", "ann:secret")
    equal((b.get("/private")[0], b.get_acls("/private")[0]), (b"1", acl))


def reconfig(a, *_):
    refused(BadArgumentsError, a.reconfig, "no member", None, None)
    refused(NoAuthError, a.reconfig, None, "3", None)


def lock(*clients):
    clients[0].create("/sum", b"0")

    def add(client):
        for _ in range(10):
            with client.Lock("/lock"):
                client.set("/sum", b"%d" % (int(client.get("/sum")[0]) + 1))

    results([beside(add, client) for client in clients])
    clients[0].sync("/sum")
    equal(clients[0].get("/sum")[0], b"30")


def read_write_locks(a, b, c):
    readers, writer = [a.ReadLock("/rw"), b.ReadLock("/rw")], c.WriteLock("/rw")
    equal([each.acquire(blocking=False) for each in [*readers, writer]], [True, True, False])
    writing = beside(writer.acquire)
    for reader in readers:
        reader.release()
    equal(results([writing]), [True])
    equal(readers[0].acquire(blocking=False), False)


def node_locks(a, *_):
    for recipe, mode in [(a.Lock, "exclusive"), (a.WriteLock, "shared"), (a.ReadLock, "exclusive")]:
        lock, path = recipe("/lock"), a.chroot + "/lock"
        equal(lock.acquire(timeout=timeout_s), True)
        token = a.exists("/lock/" + lock.node).czxid
        equal([ask("http join", path, mode), ask("http check", path, token)], ["waiting", "true"])
        lock.release()
        equal([int(ask("http await")) > token, ask("http check", path, token)], [True, "false"])
        equal(lock.acquire(blocking=False), False)
        ask("http leave")
    equal([ask("http join", path, "shared") != "waiting", a.ReadLock("/lock").acquire(blocking=False)], [True, True])


def semaphore(*clients):
    first, second, third = [client.Semaphore("/pool", max_leases=2) for client in clients]
    equal([each.acquire(blocking=False) for each in (first, second, third)], [True, True, False])
    waiting = beside(third.acquire)
    first.release()
    equal(results([waiting]), [True])


def election(a, b, _):
    leads, resign = Event(), Event()
    first = beside(a.Election("/office", "a").run, lambda: (leads.set(), resign.wait(timeout_s)))
    equal(leads.wait(timeout_s), True)
    successor, seen = b.Election("/office", "b"), []
    second = beside(successor.run, lambda: seen.append(successor.contenders()))
    until(a.Election("/office").contenders, ["a", "b"])
    resign.set()
    results([first, second])
    equal(seen, [["b"]])


def barriers(a, b, c):
    a.Barrier("/gate").create()
    b.sync("/gate")
    equal(b.Barrier("/gate").wait(0.1), False)
    waiting = beside(b.Barrier("/gate").wait)
    a.Barrier("/gate").remove()
    equal(results([waiting]), [True])
    doubles = [client.DoubleBarrier("/double", 3) for client in (a, b, c)]
    early = [beside(double.enter) for double in doubles[:2]]
    until(lambda: getattr(c.exists("/double"), "numChildren", 0), 2)
    equal([each.done() for each in early], [False, False])
    results([*early, beside(doubles[2].enter)])
    equal([double.participating for double in doubles], [True] * 3)
    results([beside(double.leave) for double in doubles])
    until(lambda: a.get_children("/double"), [])


def counter(*clients):
    def add(count):
        for _ in range(5):
            count += 1

    results([beside(add, client.Counter("/count")) for client in clients])
    until(lambda: clients[0].Counter("/count").value, 15)


def party(a, b, c):
    a.Party("/party", "a").join()
    b.Party("/party", "b").join()
    until(lambda: sorted(c.Party("/party")), ["a", "b"])
    a.stop()
    until(lambda: list(c.Party("/party")), ["b"])


def queues(a, b, c):
    a.Queue("/plain").put(b"later")
    b.Queue("/plain").put(b"urgent", priority=1)
    c.sync("/plain")
    equal([c.Queue("/plain").get() for _ in range(3)], [b"urgent", b"later", None])
    a.LockingQueue("/jobs").put_all([b"1", b"2"])
    first, second = b.LockingQueue("/jobs"), c.LockingQueue("/jobs")
    equal([first.get(timeout_s), second.get(timeout_s), second.consume()], [b"1", b"2", True])
    b.stop()
    c.sync("/jobs")
    equal(second.get(timeout_s), b"1")


def watchers(a, b, _):
    data, children = queue.Queue(), queue.Queue()
    b.DataWatch("/node", lambda value, _stat: data.put(value))
    b.ChildrenWatch("/", children.put)
    equal((data.get(timeout=timeout_s), children.get(timeout=timeout_s)), (None, []))
    a.create("/node", b"1")
    equal((data.get(timeout=timeout_s), children.get(timeout=timeout_s)), (b"1", ["node"]))
    a.set("/node", b"2")
    equal(data.get(timeout=timeout_s), b"2")
    a.delete("/node")
    equal((data.get(timeout=timeout_s), children.get(timeout=timeout_s)), (None, []))


def tree_cache(a, b, _):
    a.create("/tree/old", b"1", makepath=True)
    b.sync("/tree")
    ready = Event()
    cache = TreeCache(b, "/tree")
    cache.listen(lambda event: event.event_type == TreeEvent.INITIALIZED and ready.set())
    cache.start()
    equal((ready.wait(timeout_s), cache.get_data("/tree/old").data), (True, b"1"))
    a.create("/tree/new/leaf", b"2", makepath=True)
    a.delete("/tree/old")
    until(lambda: getattr(cache.get_data("/tree/new/leaf"), "data", None), b"2")
    until(lambda: cache.get_children("/tree"), {"new"})
    cache.close()


def killed_leader(*clients):
    position = int(ask("leader"))
    holder, successor = clients[position], clients[position - 1]
    session, states = holder.client_id, []
    holder.add_listener(states.append)
    held = holder.Lock("/lock", "holder")
    equal(held.acquire(timeout=timeout_s), True)
    waiting = beside(successor.Lock("/lock", "heir").acquire)
    until(held.contenders, ["holder", "heir"])
    ask("kill", position)
    until(lambda: states[:2], [KazooState.SUSPENDED, KazooState.CONNECTED])
    holder.retry(holder.set, "/", b"a write under the next leader")
    equal((holder.client_id, held.contenders(), waiting.done()), (session, ["holder", "heir"], False))
    held.release()
    equal(results([waiting]), [True])


def changed_protocol(holder, successor, _):
    session = holder.client_id
    held = holder.Lock("/lock", "holder")
    equal(held.acquire(timeout=timeout_s), True)
    waiting = beside(successor.Lock("/lock", "successor").acquire)
    until(held.contenders, ["holder", "successor"])
    for name in ["zab", "multi-paxos", "raft"]:
        equal(ask("protocol", name), f"The cluster runs {name}.")
        holder.retry(holder.set, "/", b"a write under the next protocol")
        equal((holder.client_id, held.contenders(), waiting.done()), (session, ["holder", "successor"], False))
    held.release()
    equal(results([waiting]), [True])


def killed_holder(a, *_):
    script = os.path.join(os.path.dirname(__file__), "lock_holder.py")
    command = [sys.executable, "-B", script, addresses[1] + a.chroot]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        equal(holder.stdout.readline(), b"held\n")
        successor = a.Lock("/lock", "heir")
        waiting = beside(successor.acquire)
        until(a.Lock("/lock").contenders, ["holder", "heir"])
        holder.kill()
    equal((results([waiting]), successor.contenders()), ([True], ["heir"]))


def run(name):
    # Each client first connects to a different member, and has the others as fallbacks.
    hosts = [",".join(addresses[position:] + addresses[:position]) + "/" + name for position in range(3)]
    retry = {"max_tries": -1, "max_delay": 0.5, "deadline": timeout_s}
    clients = [KazooClient(each, timeout=20, randomize_hosts=False, command_retry=retry) for each in hosts]
    try:
        for client in clients:
            client.start(timeout_s)
            client.ensure_path("/")
        globals()[name](*clients)
    finally:
        for client in clients:
            client.stop()
            client.close()


answer(run)
