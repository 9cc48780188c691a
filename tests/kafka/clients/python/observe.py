"""Prints what librdkafka observes. Only the address and the credentials come from the URL."""

import json
import sys
from urllib.parse import urlparse

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewPartitions, NewTopic

url = urlparse(sys.argv[1])
LOGIN = {
    "bootstrap.servers": f"{url.hostname}:{url.port}",
    "security.protocol": "SASL_PLAINTEXT",
    "sasl.mechanism": "PLAIN",
    "sasl.username": url.username,
    "sasl.password": url.password,
}
admin = AdminClient(LOGIN)


def get_outcome(action):
    try:
        action()
        return "ok"
    except KafkaException as error:
        return error.args[0].name()


def await_all(futures):
    return [future.result() for future in futures.values()]


def create(topic, partitions=1, **config):
    return get_outcome(lambda: await_all(admin.create_topics([NewTopic(topic, partitions, **config)])))


def produce(topic, records, settings={}):
    """Returns the offset or the error of each record."""
    producer = Producer({**LOGIN, **settings})
    outcomes = []

    def note(error, message):
        outcomes.append(error.name() if error else f"{message.partition()}@{message.offset()}")

    for record in records:
        producer.produce(topic, on_delivery=note, **record)
    producer.flush()
    return sorted(outcomes)


def read(topic, count):
    consumer = Consumer({**LOGIN, "group.id": topic, "check.crcs": True})
    consumer.assign([TopicPartition(topic, 0, 0)])
    messages = consumer.consume(count)
    consumer.close()
    return messages


def poll_until(consumers, is_done, values):
    while not is_done():
        for consumer in consumers:
            message = consumer.poll(0.05)
            if message is not None:
                values.append(str(message.error() or message.value().decode()))


def use_group():
    topic = "python-group"
    create(topic, 2)
    first, second = [Consumer({**LOGIN, "group.id": topic}) for _ in range(2)]
    # A new group starts at the end of a partition, unless it has an offset.
    first.commit(offsets=[TopicPartition(topic, n, 0) for n in range(2)], asynchronous=False)

    def send(round):
        return produce(topic, [{"partition": n, "value": f"{round}{n}"} for n in range(2)])

    def count_partitions():
        return [len(consumer.assignment()) for consumer in (first, second)]

    values = []
    offsets = send("a")
    first.subscribe([topic])
    poll_until([first], lambda: len(values) == 2, values)
    second.subscribe([topic])
    poll_until([first, second], lambda: count_partitions() == [1, 1], values)
    offsets += send("b")
    poll_until([first, second], lambda: len(values) == 4, values)
    second.close()
    offsets += send("c")
    poll_until([first], lambda: len(values) == 6, values)
    first.commit(asynchronous=False)
    committed = [it.offset for it in first.committed(first.assignment())]
    first.close()
    return {"offsets": offsets, "values": sorted(values), "committed": committed}


def use_codecs():
    topic = "python-codecs"
    create(topic)
    codecs = ["gzip", "snappy", "lz4", "zstd"]
    for codec in codecs:
        record = {"key": codec, "value": codec * 50_000, "headers": [("h", b"\xff"), ("n", None)]}
        produce(topic, [record], {"compression.type": codec, "enable.idempotence": True})
    return [
        [it.key().decode(), it.value() == it.key() * 50_000, str(it.headers())]
        for it in read(topic, len(codecs))
    ]


def use_admin():
    topic = "python-admin"
    created = [create(topic), create(topic), create("python-replicas", replication_factor=3)]
    create("python-compacted", config={"cleanup.policy": "compact"})
    produce(topic, [{"value": "a"}, {"value": "b"}])
    deleted = await_all(admin.delete_records([TopicPartition(topic, 0, 1)]))
    return {
        "created": created,
        "lowWatermark": deleted[0].low_watermark,
        "withoutKey": produce("python-compacted", [{"value": "a"}]),
        "tooLarge": produce(topic, [{"value": "x" * 1_100_000}], {"message.max.bytes": 2_000_000}),
    }


def use_wrong_password():
    errors = []
    producer = Producer({**LOGIN, "sasl.password": "wrong", "error_cb": errors.append})
    while not errors:
        producer.poll(0.05)
    return errors[0].name()


def poll_with_consumer_protocol(topic):
    consumer = Consumer({**LOGIN, "group.id": "python-new", "group.protocol": "consumer"})
    consumer.subscribe([topic])
    raise KafkaException(consumer.poll(20).error())


def use_missing_features():
    topic = "python-admin"
    resource = ConfigResource("topic", topic)
    actions = [
        Producer({**LOGIN, "transactional.id": "python"}).init_transactions,
        lambda: await_all(admin.delete_topics([topic])),
        lambda: await_all(admin.create_partitions([NewPartitions(topic, 2)])),
        lambda: await_all(admin.describe_configs([resource])),
        lambda: await_all(admin.delete_consumer_groups(["python-group"])),
        lambda: admin.describe_user_scram_credentials().result(),
        lambda: poll_with_consumer_protocol(topic),
    ]
    return [get_outcome(action) for action in actions]


if sys.argv[2:] == ["missing"]:
    print(json.dumps(use_missing_features()))
else:
    observed = [use_group(), use_codecs(), use_admin(), use_wrong_password()]
    print(json.dumps(dict(zip(["group", "codecs", "admin", "wrongPassword"], observed))))
