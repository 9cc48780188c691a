package main

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	reconnectDelay = 500 * time.Millisecond
	handlerTimeout = 10 * time.Second
)

// A consumer declares a durable queue and passes the JSON of each message to handle.
// An error or a crash causes a redelivery. A message that always fails blocks the queue,
// unless the queue's arguments set a delivery limit.
type consumer[T any] struct {
	queue      string
	arguments  amqp.Table
	retryDelay time.Duration
	handle     func(context.Context, T) error
}

// run consumes until ctx ends, and reconnects when necessary.
func (c consumer[T]) run(ctx context.Context) error {
	for ctx.Err() == nil {
		err := c.subscribe(ctx)
		// No retry can fix a queue that exists with other arguments.
		if refusal, ok := errors.AsType[*amqp.Error](err); ok && refusal.Code == amqp.PreconditionFailed {
			return err
		}
		slog.Warn("subscription ended", "queue", c.queue, "error", err)
		time.Sleep(reconnectDelay)
	}
	return ctx.Err()
}

func (c consumer[T]) subscribe(ctx context.Context) error {
	conn, err := amqp.DialConfig(os.Getenv("AMQP_URL"), amqp.Config{
		Dial:      amqp.DefaultDial(2 * time.Second),
		Heartbeat: 10 * time.Second,
	})
	if err != nil {
		return err
	}
	defer conn.Close()
	channel, err := conn.Channel()
	if err != nil {
		return err
	}
	const durable = true
	if _, err := channel.QueueDeclare(c.queue, durable, false, false, false, c.arguments); err != nil {
		return err
	}
	const prefetch = 1
	if err := channel.Qos(prefetch, 0, false); err != nil {
		return err
	}
	const autoAck = false
	deliveries, err := channel.ConsumeWithContext(ctx, c.queue, "", autoAck, false, false, false, nil)
	if err != nil {
		return err
	}
	for delivery := range deliveries {
		if err := c.settle(ctx, delivery); err != nil {
			return err
		}
	}
	return errors.New("the channel was closed or the consumer was canceled")
}

// settle acknowledges a message only after its handler has succeeded.
func (c consumer[T]) settle(ctx context.Context, delivery amqp.Delivery) error {
	ctx, cancel := context.WithTimeout(ctx, handlerTimeout)
	defer cancel()
	var payload T
	err := json.Unmarshal(delivery.Body, &payload)
	if err == nil {
		err = c.handle(ctx, payload)
	}
	if err == nil {
		return delivery.Ack(false)
	}
	slog.Warn("message failed", "id", delivery.MessageId, "error", err)
	// RabbitMQ redelivers immediately, so the consumer waits first.
	time.Sleep(c.retryDelay)
	const requeue = true
	return delivery.Reject(requeue)
}
