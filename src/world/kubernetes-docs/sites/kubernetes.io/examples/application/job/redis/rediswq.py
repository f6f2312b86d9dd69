"""A queue in redis that can be seen to be empty: what is worked on lies in a list of its own."""
import uuid

import redis


class RedisWQ:
    def __init__(self, name, **where):
        self._db = redis.StrictRedis(**where)
        self._session = str(uuid.uuid4())
        self._main = name
        self._taken = name + ":processing"

    def sessionID(self):
        return self._session

    def empty(self):
        return self._db.llen(self._main) + self._db.llen(self._taken) == 0

    def lease(self, lease_secs=60, block=True, timeout=None):
        """Takes the last piece; one that nobody completes stays taken."""
        if block:
            return self._db.brpoplpush(self._main, self._taken, timeout=timeout)
        return self._db.rpoplpush(self._main, self._taken)

    def complete(self, value):
        self._db.lrem(self._taken, 0, value)
