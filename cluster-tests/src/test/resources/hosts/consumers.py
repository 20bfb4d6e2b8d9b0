# Usage: consumers.py DIRECTORY TOPIC GROUP,... SETTING=VALUE...
# One librdkafka consumer per group. Appends to DIRECTORY/events as ClientEvent does, until DIRECTORY/CLOSE exists.
import os
import sys
import threading
import time
from confluent_kafka import Consumer

directory, topic, groups, *settings = sys.argv[1:]
events = os.open(directory + "/events", os.O_WRONLY | os.O_APPEND)


def report(kind, key, detail):
    os.write(events, f"{time.time_ns() // 1_000_000} {kind} {key} {' '.join(str(detail).split())}\n".encode())


def consume(group):
    def on_commit(error, partitions):
        for each in partitions:
            if not error and not each.error:
                report("COMMIT_ACKNOWLEDGED", f"{group}/{each.partition}", each.offset)

    consumer = Consumer({"group.id": group, "client.id": group, "group.protocol": "consumer", "auto.offset.reset": "earliest"}
                        | {"on_commit": on_commit} | dict(each.split("=", 1) for each in settings))
    consumer.subscribe([topic], on_assign=lambda *_: None, on_lost=lambda *_: report("SESSION_LOST", group, ""))
    while not os.path.exists(directory + "/CLOSE"):
        record = consumer.poll(0.5)
        if record is None:
            continue
        if not record.error():
            report("LIBRDKAFKA_READ", f"{group}/{record.partition()}", int(record.value()))
        elif record.error().fatal():
            report("DIED", group, record.error())
        else:
            print(time.time(), group, record.error(), flush=True)
    consumer.close()


for each in groups.split(","):
    threading.Thread(target=consume, args=[each]).start()
