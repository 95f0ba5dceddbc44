"""Transactions on lists. All lists are one value of the service lin-kv: a node reads it, runs the
transaction, and puts the result back unless the value has changed. That is strict-serializable."""

import itertools
import json
from typing import Any, Callable

import node
from node import Json

numbers = itertools.count(1)
waiting: dict[int, Callable[[Json], None]] = {}  # what to do with the answer to each request


def ask(body: Json, then: Callable[[Json], None]) -> None:
    number = next(numbers)
    waiting[number] = then
    node.send("lin-kv", {**body, "key": "lists", "msg_id": number})


def answered(message: Json) -> None:
    waiting.pop(message["body"]["in_reply_to"], lambda body: None)(message["body"])


def txn(message: Json) -> None:
    def answer(**body: Any) -> None:
        node.send(message["src"], {**body, "in_reply_to": message["body"]["msg_id"]})

    def run(read: Json) -> None:
        before = read.get("value", "{}")
        lists, steps = json.loads(before), []
        for verb, key, value in message["body"]["txn"]:
            if verb == "append":
                lists[str(key)] = lists.get(str(key), []) + [value]
            steps.append([verb, key, value if verb == "append" else lists.get(str(key))])

        def end(swap: Json) -> None:
            if swap["type"] == "cas_ok":
                answer(type="txn_ok", txn=steps)
            else:
                answer(type="error", code=30, text="another transaction came first")

        ask({"type": "cas", "from": before, "to": json.dumps(lists),
             "create_if_not_exists": True}, end)

    ask({"type": "read"}, run)


node.run({"txn": txn, "read_ok": answered, "cas_ok": answered, "error": answered})
