"""A RabbitMQ publisher that waits for confirmations and reconnects."""

import json
import logging
import os
import threading
import time
from contextlib import suppress
from queue import Empty, SimpleQueue

import pika
from pika.adapters.thread_safe_connection import Channel
from pika.spec import Basic

CONFIRM_SECONDS = 10
POLL_SECONDS = 0.1

# Pika logs several stack traces for each error that it also raises.
logging.getLogger("pika").setLevel(logging.CRITICAL)


class Publisher:
    """Publishes to one topic exchange. Several threads can share it."""

    def __init__(self, exchange: str) -> None:
        self._exchange = exchange
        self._lock = threading.Lock()
        self._connection: pika.Connection | None = None
        self._channel: Channel | None = None
        self._replies: SimpleQueue[object] = SimpleQueue()

    def publish(self, routing_key: str, message_id: str, payload: object) -> None:
        """Return when the broker has stored the message in a queue.

        After an exception, the broker may or may not have the message.
        """
        properties = pika.BasicProperties(
            message_id=message_id,
            content_type="application/json",
            delivery_mode=pika.DeliveryMode.Persistent,
        )
        body = json.dumps(payload)
        with self._lock:
            try:
                channel = self._get_channel()
                # Without `mandatory`, the broker confirms and discards a message
                # that no queue receives.
                channel.basic_publish(
                    self._exchange, routing_key, body, properties, mandatory=True
                )
                reply = self._wait_for_reply(channel)
                if isinstance(reply, Basic.Return):
                    raise RuntimeError(f"No queue received the message {message_id}.")
                if not isinstance(reply, Basic.Ack):
                    raise RuntimeError(f"The broker rejected the message {message_id}.")
            except BaseException:
                # A later reply on this channel must not confirm the next message.
                self._channel = None
                raise

    def _wait_for_reply(self, channel: Channel) -> object:
        deadline = time.monotonic() + CONFIRM_SECONDS
        while time.monotonic() < deadline:
            with suppress(Empty):
                return self._replies.get(timeout=POLL_SECONDS)
            if not channel.is_open:
                raise ConnectionError("The channel closed before the confirmation.")
        raise TimeoutError(f"The broker sent no confirmation in {CONFIRM_SECONDS} s.")

    def _get_channel(self) -> Channel:
        if self._channel is not None and self._channel.is_open:
            return self._channel
        if self._connection is not None:
            self._connection.abort(timeout=1)

        # These settings limit the wait for a broker that has stopped responding.
        parameters = pika.URLParameters(os.environ["AMQP_URL"])
        parameters.heartbeat = 10
        parameters.socket_timeout = 2
        parameters.stack_timeout = 5
        parameters.blocked_connection_timeout = 10
        self._connection = pika.Connection(parameters)
        channel = self._connection.channel()
        channel.exchange_declare(self._exchange, "topic", durable=True)

        # The broker returns a message before it confirms that message.
        replies = self._replies = SimpleQueue()
        channel.add_on_return_callback(lambda _, method, *content: replies.put(method))
        channel.confirm_delivery(lambda frame: replies.put(frame.method))
        self._channel = channel
        return channel
