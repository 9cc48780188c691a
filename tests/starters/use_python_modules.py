"""Uses the pool, the publisher, and the consumer that the Python starters share."""

import os
import queue
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pika
import psycopg
from consumer import consume
from database import pool, transaction
from publisher import Publisher

with ExitStack() as stack:
    held = [stack.enter_context(pool.connection()) for _ in range(pool.max_size)]
    ids = [db.execute("select pg_backend_pid()").fetchone()[0] for db in held]
with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as other:
    other.execute("select pg_terminate_backend(id) from unnest(%s::int[]) id", [ids])
    find = "select from pg_stat_activity where pid = any (%s)"
    while other.execute(find, [ids]).rowcount > 0:
        time.sleep(0.1)
with transaction() as db:
    assert db.execute("select 1").fetchone() == (1,)

publisher = Publisher("greetings")
try:
    publisher.publish("hello", "unroutable", {})
    raise AssertionError("A message without a queue was accepted.")
except RuntimeError as error:
    assert "No queue" in str(error), error

with pika.Connection(pika.URLParameters(os.environ["AMQP_URL"])) as connection:
    channel = connection.channel()
    channel.queue_declare("inbox", durable=True)
    channel.queue_bind("inbox", "greetings", "hello")
with ThreadPoolExecutor(4) as threads:
    list(threads.map(lambda n: publisher.publish("hello", f"id-{n}", n), range(8)))

received = queue.SimpleQueue()
failures = [ValueError("The first attempt fails.")]


def handle(number):
    if failures:
        raise failures.pop()
    received.put(number)


options = {"queue": "inbox", "handle": handle, "retry_delay_seconds": 0.1}
threading.Thread(target=consume, kwargs=options, daemon=True).start()
assert sorted(received.get(timeout=60) for _ in range(8)) == list(range(8))
pool.close()
print("ok")
