"""The samples logs.py and registers.py, each time with one mistake. The argument names it."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[3] / "resources" / "nodes"))

import logs
import node
import registers


def polls_behind_the_offset():
    def poll(message):
        offsets = message["body"]["offsets"]
        return logs.poll({"body": {"offsets": {key: offsets[key] + 1 for key in offsets}}})

    return {**logs.handlers, "poll": poll}


def owns_every_key():
    logs.owner = lambda key: node.name
    return {**logs.handlers, "copy": lambda message: None}


def has_offsets_of_its_own():
    """Saves the way to the owner: one node gives out the even offsets, the other the odd ones."""
    counts = {}

    def send(message):
        key, msg = message["body"]["key"], message["body"]["msg"]
        counts[key] = counts.get(key, 0) + 1
        offset = counts[key] * len(node.names) + node.names.index(node.name)
        for each in node.names:
            node.send(each, {"type": "copy", "key": key, "offset": offset, "msg": msg})
        return {"type": "send_ok", "offset": offset}

    def poll(message):
        found = {key: sorted(each for each in logs.logs.get(key, {}).items() if each[0] >= offset)
                 for key, offset in message["body"]["offsets"].items()}
        return {"type": "poll_ok", "msgs": found}

    return {**logs.handlers, "send": send, "poll": poll}


def writes_before_it_reads():
    """Runs two transactions together, and lets each read what the other one writes."""
    held, values = [], {}

    def finish():
        for message, other in zip(held, held[::-1]):
            values.update({key: value for verb, key, value in other["body"]["txn"] if verb == "w"})
            steps = [[verb, key, value if verb == "w" else values.get(key)]
                     for verb, key, value in message["body"]["txn"]]
            node.send(message["src"], {"type": "txn_ok", "txn": steps,
                                       "in_reply_to": message["body"]["msg_id"]})
        held.clear()

    def txn(message):
        held.append(message)
        if len(held) == 2:
            finish()

    node.every(0.2, finish)
    return {"txn": txn}


def needs_the_first_node():
    def txn(message):
        body = message["body"]
        client = body.get("client", message["src"])
        if node.name == node.names[0]:
            node.send(client, {**registers.txn(message), "in_reply_to": body["msg_id"]})
        else:
            node.send(node.names[0], {**body, "client": client})

    return {**registers.handlers, "txn": txn}


def keeps_the_first_write():
    commit = registers.commit

    def txn(message):
        writes = [(key, value) for verb, key, value in message["body"]["txn"] if verb == "w"]
        registers.commit = lambda last: commit(list(dict(reversed(writes)).items()))
        return registers.txn(message)

    return {**registers.handlers, "txn": txn}


node.run(globals()[sys.argv[1]]())
