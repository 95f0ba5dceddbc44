"""Nodes that lose values in the way that the argument names. Each tells its neighbours once."""

import json
import os
import sys

mode = sys.argv[1]
me, neighbours, values, waiting = None, [], [], {}


def send(to, /, **body):
    print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)


def answer(message, **fields):
    body = message["body"]
    send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)


def ask(then, **body):
    waiting[len(waiting) + 1] = then
    send("seq-kv" if mode == "stale" else "lin-kv", msg_id=len(waiting), key="sum", **body)


def learn(value, teacher):
    if value in values or (mode == "deaf" and me == "n3"):
        return
    values.append(value)
    for each in neighbours:
        if each == teacher or (mode == "mute" and me == "n2"):
            continue
        if mode == "coded":
            send(each, type="tell", code=f"x{value:x}")
        else:
            send(each, type="tell", values=[value], round=len(values))


def write(request, old):
    ask(lambda _: answer(request), type="write", value=old + request["body"]["delta"])


def count(message, body):
    if body["type"] == "read":
        ask(lambda got: answer(message, value=got.get("value", 0)), type="read")
    elif body["type"] == "add":
        ask(lambda got: write(message, got.get("value", 0)), type="read")


def runs_so_far():
    with open("runs", "a", encoding="ascii") as file:
        file.write("x")
    return os.path.getsize("runs")


wrong = mode == "alternating" and runs_so_far() % 2 == 1
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if "in_reply_to" in body:
        waiting[body["in_reply_to"]](body)
    elif body["type"] == "init":
        me = body["node_id"]
        answer(message)
    elif body["type"] == "topology":
        neighbours = body["topology"][me]
        answer(message)
    elif body["type"] == "echo":
        answer(message, echo="wrong" if wrong else body["echo"])
    elif mode in ("counter", "stale"):
        count(message, body)
    elif body["type"] == "read":
        answer(message, messages=values)
    elif body["type"] == "broadcast":
        learn(body["message"], None)
        answer(message)
    else:
        learn(int(body["code"][1:], 16) if mode == "coded" else body["values"][0], message["src"])
