# Prints the partition of each record, or an error.
import sys
from confluent_kafka import Consumer

bootstrap, group, topic = sys.argv[1:]
consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": group, "group.protocol": "consumer", "reconnect.backoff.max.ms": 1000})
consumer.subscribe([topic])
while True:
    record = consumer.poll()
    print(record.error() or record.partition(), flush=True)
