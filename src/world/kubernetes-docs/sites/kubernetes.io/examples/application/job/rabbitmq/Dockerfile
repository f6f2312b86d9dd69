# BROKER_URL and QUEUE come from the Job
FROM ubuntu:18.04

RUN apt-get update && apt-get install -y --no-install-recommends curl ca-certificates amqp-tools python && \
    rm -rf /var/lib/apt/lists/*
COPY ./worker.py /worker.py

CMD /usr/bin/amqp-consume --url=$BROKER_URL -q $QUEUE -c 1 /worker.py
