"""Transactions on registers that are always answered. A node runs each one on its own copy, and
tells the others afterwards. That is read-committed, and no more."""

import node
from node import Json

Stamp = tuple[int, str]
Writes = list[tuple[int, int]]

registers: dict[int, tuple[Stamp, int]] = {}  # by key: the writer's stamp, and the value
clock = 0
unconfirmed: dict[str, dict[int, Writes]] = {}  # by node, and by the number in their stamp


def merge(stamp: Stamp, writes: Writes) -> None:
    """The higher stamp wins on every key, so all nodes order the transactions alike."""
    global clock
    clock = max(clock, stamp[0])
    for key, value in writes:
        if key not in registers or registers[key][0] < stamp:
            registers[key] = (stamp, value)


def commit(writes: Writes) -> None:
    merge((clock + 1, node.name), writes)
    for other in node.names:
        if other != node.name:
            unconfirmed.setdefault(other, {})[clock] = writes


def txn(message: Json) -> Json:
    steps = []
    writes: dict[int, int] = {}
    for verb, key, value in message["body"]["txn"]:
        if verb == "w":
            writes[key] = value
        else:
            value = writes.get(key, registers.get(key, (None, None))[1])
        steps.append([verb, key, value])
    if writes:
        commit(list(writes.items()))
    return {"type": "txn_ok", "txn": steps}


def repeat() -> None:
    for other, transactions in unconfirmed.items():
        if transactions:
            node.send(other, {"type": "tell", "transactions": list(transactions.items())[:200]})


def tell(message: Json) -> None:
    for number, writes in message["body"]["transactions"]:
        merge((number, message["src"]), writes)
    node.send(message["src"], {"type": "told", "last": number})


def told(message: Json) -> None:
    waiting = unconfirmed[message["src"]]
    for number in [each for each in waiting if each <= message["body"]["last"]]:
        del waiting[number]


handlers = {"txn": txn, "tell": tell, "told": told}
node.every(0.05, repeat)

if __name__ == "__main__":
    node.run(handlers)
