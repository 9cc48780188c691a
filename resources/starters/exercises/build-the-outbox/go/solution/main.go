// The order service announces each order through a transactional outbox.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"log/slog"
	"net/http"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	batchSize    = 50
	batchTimeout = 10 * time.Second
	pollInterval = 100 * time.Millisecond
	retryDelay   = 500 * time.Millisecond
)

const schema = `
	create table if not exists outbox (
		sequence bigint generated always as identity primary key,
		message_id uuid not null default gen_random_uuid(),
		topic text not null,
		payload jsonb not null
	)`

type event struct {
	Sequence  int64
	MessageID string
	Topic     string
	Payload   []byte
}

type order struct {
	ID       string `json:"id"`
	Item     string `json:"item"`
	Quantity int32  `json:"quantity"`
}

type service struct {
	pool      *pgxpool.Pool
	publisher *publisher
}

func main() {
	ctx := context.Background()
	pool, err := openDatabase(ctx)
	if err != nil {
		log.Fatal(err)
	}
	if err := migrate(ctx, pool, schema); err != nil {
		log.Fatal(err)
	}
	s := &service{pool: pool, publisher: &publisher{exchange: "orders"}}
	go s.runRelay(ctx)
	routes := http.NewServeMux()
	routes.Handle("POST /orders", handler(s.createOrder))
	log.Fatal(serve(routes))
}

// createOrder stores the order and its event in one transaction, so both rows commit or neither
// does. It does not use the broker, so it accepts orders while the broker is down.
func (s *service) createOrder(ctx context.Context, r *http.Request) (int, any, error) {
	var o order
	if err := readJSON(r, &o); err != nil {
		return 0, nil, err
	}
	if o.ID == "" || o.Item == "" || o.Quantity < 1 {
		return 0, nil, &httpError{http.StatusBadRequest, "The order is invalid."}
	}
	payload, err := json.Marshal(o)
	if err != nil {
		return 0, nil, err
	}
	err = pgx.BeginFunc(ctx, s.pool, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx,
			"insert into orders (id, item, quantity) values ($1, $2, $3)",
			o.ID, o.Item, o.Quantity)
		if err != nil {
			return err
		}
		_, err = tx.Exec(ctx,
			"insert into outbox (topic, payload) values ($1, $2)",
			"order.created", payload)
		return err
	})
	if pgErr, ok := errors.AsType[*pgconn.PgError](err); ok && pgErr.ConstraintName == "orders_pkey" {
		return 0, nil, &httpError{http.StatusConflict, "This order already exists."}
	}
	if err != nil {
		return 0, nil, err
	}
	return http.StatusCreated, map[string]string{"id": o.ID}, nil
}

func (s *service) runRelay(ctx context.Context) {
	for ctx.Err() == nil {
		count, err := s.relayBatch(ctx)
		if err != nil {
			slog.Warn("relay failed and will retry", "error", err)
			time.Sleep(retryDelay)
		} else if count < batchSize {
			time.Sleep(pollInterval)
		}
	}
}

// relayBatch publishes the oldest events one at a time, and returns their number.
//
// An error ends the batch, so a later event cannot overtake the one that failed, and an event that
// always fails blocks the others. Concurrent transactions can still commit out of sequence. Run
// only one relay, because each would publish every event.
func (s *service) relayBatch(ctx context.Context) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, batchTimeout)
	defer cancel()
	rows, err := s.pool.Query(ctx,
		"select sequence, message_id, topic, payload from outbox order by sequence limit $1",
		batchSize)
	if err != nil {
		return 0, err
	}
	events, err := pgx.CollectRows(rows, pgx.RowToStructByPos[event])
	if err != nil {
		return 0, err
	}
	for _, e := range events {
		if err := s.publisher.publish(ctx, e.Topic, e.MessageID, e.Payload); err != nil {
			return 0, err
		}
		// After a crash at this point, the row still exists, so the event is published again
		// with the same message ID.
		_, err := s.pool.Exec(ctx, "delete from outbox where sequence = $1", e.Sequence)
		if err != nil {
			return 0, err
		}
	}
	return len(events), nil
}
