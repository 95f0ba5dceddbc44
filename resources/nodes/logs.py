"""Logs as in Kafka. Each key has one owner, which gives out its offsets and tells the other nodes.
Every node answers polls from its own copy. It expects a network that loses nothing."""

import zlib

import node
from node import Json

logs: dict[str, dict[int, int]] = {}  # by key: the messages by their offset
committed: dict[str, int] = {}


def owner(key: str) -> str:
    return node.names[zlib.crc32(key.encode()) % len(node.names)]


def send(message: Json) -> None:
    body = message["body"]
    key, client = body["key"], body.get("client", message["src"])
    if owner(key) != node.name:
        node.send(owner(key), {**body, "client": client})
        return
    log = logs.setdefault(key, {})
    offset = len(log)
    log[offset] = body["msg"]
    for other in node.names:
        if other != node.name:
            node.send(other, {"type": "copy", "key": key, "offset": offset, "msg": body["msg"]})
    node.send(client, {"type": "send_ok", "offset": offset, "in_reply_to": body["msg_id"]})


def copy(message: Json) -> None:
    body = message["body"]
    logs.setdefault(body["key"], {})[body["offset"]] = body["msg"]


def poll(message: Json) -> Json:
    found: dict[str, list[list[int]]] = {}
    for key, offset in message["body"]["offsets"].items():
        while offset in logs.get(key, {}):  # never past a copy that is still on its way
            found.setdefault(key, []).append([offset, logs[key][offset]])
            offset += 1
    return {"type": "poll_ok", "msgs": found}


def commit_offsets(message: Json) -> Json:
    for key, offset in message["body"]["offsets"].items():
        committed[key] = max(offset, committed.get(key, 0))
    return {"type": "commit_offsets_ok"}


def list_committed_offsets(message: Json) -> Json:
    """Another node may know a higher offset. A client then only polls some messages again."""
    offsets = {key: committed[key] for key in message["body"]["keys"] if key in committed}
    return {"type": "list_committed_offsets_ok", "offsets": offsets}


handlers = {"send": send, "copy": copy, "poll": poll, "commit_offsets": commit_offsets,
            "list_committed_offsets": list_committed_offsets}

if __name__ == "__main__":
    node.run(handlers)
