"""A RabbitMQ consumer that acknowledges after its handler and reconnects."""

import json
import logging
import os
import threading
import time
from collections.abc import Callable
from typing import Any

import pika
from pika.adapters.utils.connection_workflow import AMQPConnectorException
from pika.exceptions import AMQPError, ChannelClosedByBroker

RECONNECT_SECONDS = 0.5
POLL_SECONDS = 0.1

logger = logging.getLogger(__name__)
# Pika logs several stack traces for each error that it also raises.
logging.getLogger("pika").setLevel(logging.CRITICAL)


def consume(
    queue: str,
    handle: Callable[[Any], None],
    *,
    retry_delay_seconds: float,
    arguments: dict[str, Any] | None = None,
) -> None:
    """Declare a durable queue, and pass the JSON of each message to `handle` forever.

    An exception or a crash causes a redelivery. A message that always fails blocks the
    queue, unless the queue's arguments set a delivery limit.
    """
    # After a reconnection, the handler of the previous connection can still be running.
    handler_lock = threading.Lock()
    canceled = threading.Event()

    def on_message(channel, method, properties, body):
        try:
            with handler_lock:
                handle(json.loads(body))
        except Exception as error:
            logger.warning("The message %s failed: %r", properties.message_id, error)
            # RabbitMQ redelivers immediately, so the consumer waits first.
            time.sleep(retry_delay_seconds)
            channel.basic_reject(method.delivery_tag, requeue=True)
        else:
            channel.basic_ack(method.delivery_tag)

    parameters = pika.URLParameters(os.environ["AMQP_URL"])
    parameters.heartbeat = 30
    parameters.socket_timeout = 2
    parameters.stack_timeout = 5
    while True:
        canceled.clear()
        try:
            with pika.Connection(parameters) as connection:
                channel = connection.channel()
                channel.queue_declare(queue, durable=True, arguments=arguments)
                channel.basic_qos(prefetch_count=1)
                channel.add_on_cancel_callback(lambda frame: canceled.set())
                # Pika calls `on_message` in a thread of its own.
                channel.basic_consume(queue, on_message)
                while channel.is_open and not canceled.is_set():
                    time.sleep(POLL_SECONDS)
                logger.warning("The subscription to %s has ended.", queue)
        except (AMQPError, AMQPConnectorException, OSError) as error:
            # No retry can fix a queue that exists with other arguments.
            if isinstance(error, ChannelClosedByBroker) and error.reply_code == 406:
                raise
            logger.warning("The subscription to %s failed: %r", queue, error)
        time.sleep(RECONNECT_SECONDS)
