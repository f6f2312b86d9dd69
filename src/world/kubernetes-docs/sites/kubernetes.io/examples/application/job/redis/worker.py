#!/usr/bin/env python
import time

import rediswq

q = rediswq.RedisWQ(name="job2", host="redis")
print("Worker with sessionID: " + q.sessionID())
print("Initial queue state: empty=" + str(q.empty()))
while not q.empty():
    item = q.lease(lease_secs=10, block=True, timeout=2)
    if item is None:
        print("Waiting for work")
        continue
    print("Working on " + item.decode("utf-8"))
    time.sleep(10)  # In place of the work.
    q.complete(item)
print("Queue empty, exiting")
