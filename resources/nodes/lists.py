"""Transactions on lists. All lists are one value of the service lin-kv: a node reads it, runs the
transaction, and puts the result back unless the value has changed. That is strict-serializable."""

import itertools
import json

import node

numbers = itertools.count(1)
waiting = {}  # by the number of our request: what to do with the answer


def ask(body, then):
    number = next(numbers)
    waiting[number] = then
    node.send("lin-kv", {**body, "key": "lists", "msg_id": number})


def answered(message):
    waiting.pop(message["body"]["in_reply_to"], lambda body: None)(message["body"])


def txn(message):
    def answer(**body):
        node.send(message["src"], {**body, "in_reply_to": message["body"]["msg_id"]})

    def run(read):
        before = read.get("value", "{}")
        lists, steps = json.loads(before), []
        for verb, key, value in message["body"]["txn"]:
            if verb == "append":
                lists[str(key)] = lists.get(str(key), []) + [value]
            steps.append([verb, key, value if verb == "append" else lists.get(str(key))])

        def end(swap):
            if swap["type"] == "cas_ok":
                answer(type="txn_ok", txn=steps)
            else:
                answer(type="error", code=30, text="another transaction came first")

        ask({"type": "cas", "from": before, "to": json.dumps(lists),
             "create_if_not_exists": True}, end)

    ask({"type": "read"}, run)


node.run({"txn": txn, "read_ok": answered, "cas_ok": answered, "error": answered})
