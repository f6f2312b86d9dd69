#!/usr/bin/env python

# Says what it has read, and works on it for ten seconds.
import sys
import time
print("Processing " + sys.stdin.readlines()[0])
time.sleep(10)
