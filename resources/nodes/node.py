"""What the other samples share: reading messages, sending them, and doing something regularly."""

import json
import sys
import threading
import time
from typing import Any, Callable, Mapping, Optional

Json = dict[str, Any]

name = ""
names: list[str] = []
lock = threading.RLock()


def send(to: str, body: Json) -> None:
    with lock:
        print(json.dumps({"src": name, "dest": to, "body": body}), flush=True)


def show(**state: Any) -> None:
    """Shows the node's state in Lightcone."""
    print("LIGHTCONE_STATE", json.dumps(state), file=sys.stderr, flush=True)


def every(seconds: float, work: Callable[[], None]) -> None:
    def repeat() -> None:
        while True:
            time.sleep(seconds)
            with lock:
                work()

    threading.Thread(target=repeat, daemon=True).start()


def run(handlers: Mapping[str, Callable[[Json], Optional[Json]]]) -> None:
    """Calls handlers[type](message) for each message. What it returns is the answer."""
    global name, names
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        with lock:
            if body["type"] == "init":
                name, names = body["node_id"], body["node_ids"]
                answer: Optional[Json] = {"type": "init_ok"}
            else:
                answer = handlers[body["type"]](message)
            if answer is not None:
                send(message["src"], {**answer, "in_reply_to": body["msg_id"]})
