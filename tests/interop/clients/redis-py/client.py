"""A client of Sentinel made with redis-py. test/clients/health/redis-program.ts describes the lines that it reads and writes."""

import json
import sys

from redis import RedisError, Sentinel

settings = json.loads(sys.argv[1])
common = {"protocol": settings["resp"], "socket_timeout": 5}
sentinel = Sentinel(
    [("127.0.0.1", port) for port in settings["ports"]],
    min_other_sentinels=2,
    sentinel_kwargs={**common, "password": settings.get("password")},
    **common,
)
primary, replica = sentinel.master_for(settings["group"]), sentinel.slave_for(settings["group"])

for line in sys.stdin:
    request, *key = line.split()
    try:
        print(primary.incr(*key) if request == "increment" else replica.info("server")["tcp_port"], flush=True)
    except RedisError as error:
        print("failed", repr(error), flush=True)
