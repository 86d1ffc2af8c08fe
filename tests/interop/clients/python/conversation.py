"""Reads and writes the lines that checks-program.ts and named-checks.ts in test/clients describe."""

import sys
import time
import traceback
from urllib.parse import urlparse

member = urlparse(sys.argv[1])


def answer(run):
    for line in sys.stdin:
        try:
            run(line.strip())
            print("ok", flush=True)
        except Exception:
            print("failed", repr(traceback.format_exc()), flush=True)


def ask(*words):
    print("ask", *words, flush=True)
    return sys.stdin.readline().strip()


def equal(got, want):
    if got != want:
        raise AssertionError(f"got {got!r}, want {want!r}")


def eventually(read, want):
    """For reads that may be stale."""
    deadline = time.monotonic() + 40
    while (got := read()) != want and time.monotonic() < deadline:
        time.sleep(0.1)
    equal(got, want)


def raised(kind, call):
    """The exception that a call must raise."""
    try:
        call()
    except kind as error:
        return error
    raise AssertionError(f"got no {kind.__name__}")
