# Prints the partition of each record, or an error.
import os
import sys
from confluent_kafka import Consumer

bootstrap, group, topic = sys.argv[1:]
config = {"bootstrap.servers": bootstrap, "group.id": group, "group.protocol": "consumer", "reconnect.backoff.max.ms": 1000}
if "MECHANISM" in os.environ:
    config |= {"security.protocol": "SASL_SSL", "ssl.ca.location": os.environ["CA_FILE"], "sasl.mechanism": os.environ["MECHANISM"],
               "sasl.username": "alice", "sasl.password": "alice"}
consumer = Consumer(config)
consumer.subscribe([topic])
while True:
    record = consumer.poll()
    print(record.error() or record.partition(), flush=True)
