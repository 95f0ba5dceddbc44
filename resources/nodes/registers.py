"""Transactions on registers that are always answered. A node runs each one on its own copy, and
tells the others afterwards. That is read-committed, and no more."""

import node

registers = {}  # by key: the stamp of the transaction that wrote it, and the value
clock = 0
unconfirmed = {}  # by node: the writes that it has not confirmed, by the number in their stamp


def merge(stamp, writes):
    """The higher stamp wins on every key, so all nodes order the transactions alike."""
    global clock
    clock = max(clock, stamp[0])
    for key, value in writes:
        if key not in registers or registers[key][0] < stamp:
            registers[key] = (stamp, value)


def commit(writes):
    merge([clock + 1, node.name], writes)
    for other in node.names:
        if other != node.name:
            unconfirmed.setdefault(other, {})[clock] = writes


def txn(message):
    steps, writes = [], {}
    for verb, key, value in message["body"]["txn"]:
        if verb == "w":
            writes[key] = value
        else:
            value = writes.get(key, registers.get(key, (None, None))[1])
        steps.append([verb, key, value])
    if writes:
        commit(list(writes.items()))
    return {"type": "txn_ok", "txn": steps}


def repeat():
    for other, transactions in unconfirmed.items():
        if transactions:
            node.send(other, {"type": "tell", "transactions": list(transactions.items())[:200]})


def tell(message):
    for number, writes in message["body"]["transactions"]:
        merge([number, message["src"]], writes)
    node.send(message["src"], {"type": "told", "last": number})


def told(message):
    waiting = unconfirmed[message["src"]]
    for number in [each for each in waiting if each <= message["body"]["last"]]:
        del waiting[number]


handlers = {"txn": txn, "tell": tell, "told": told}
node.every(0.05, repeat)

if __name__ == "__main__":
    node.run(handlers)
