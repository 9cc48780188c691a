"""The settings with which RabbitMQ moves a failing payment to a dead-letter queue."""

import os

import pika

DEAD_LETTER_QUEUE = "payments.dead"

QUEUE_ARGUMENTS = {
    # Only a quorum queue counts deliveries. A crash of the consumer also counts.
    "x-queue-type": "quorum",
    "x-delivery-limit": 3,
    "x-dead-letter-exchange": "",
    "x-dead-letter-routing-key": DEAD_LETTER_QUEUE,
    # Without these two, a broker failure can lose a dead letter.
    "x-dead-letter-strategy": "at-least-once",
    "x-overflow": "reject-publish",
}


def declare_dead_letter_queue() -> None:
    with pika.Connection(pika.URLParameters(os.environ["AMQP_URL"])) as connection:
        connection.channel().queue_declare(DEAD_LETTER_QUEUE, durable=True)
