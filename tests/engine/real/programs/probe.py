"""A node for the workload echo that tells n2 of each request. Some words make it misbehave."""

import json
import os
import sys
import time


def send(to, body):
    print(json.dumps({"src": name, "dest": to, "body": body}), flush=True)


heard = []
for line in sys.stdin:
    message = json.loads(line)
    name, body = message["dest"], message["body"]
    word = body.get("echo")
    if body["type"] == "tell":
        heard.append(body["word"])
        if body["word"] == "slowly":
            time.sleep(0.3)
            print("awake", file=sys.stderr, flush=True)
    state = {"pid": os.getpid(), "heard": " ".join(heard), "padding": "x" * 100_000}
    print("LIGHTCONE_STATE", json.dumps(state), file=sys.stderr, flush=True)
    if word == "exit":
        sys.exit("no tea")
    if word == "talk":
        print("<b>hello</b>", flush=True)
    if word:
        print("got", word, file=sys.stderr, flush=True)
        send("n2", {"type": "tell", "word": str(os.getpid()) if word == "pid" else word})
    if "msg_id" in body:
        send(message["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"],
                              "echo": word})
