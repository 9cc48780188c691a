// The order service stores each order and announces it.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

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
	s := &service{pool: pool, publisher: &publisher{exchange: "orders"}}
	routes := http.NewServeMux()
	routes.Handle("POST /orders", handler(s.createOrder))
	log.Fatal(serve(routes))
}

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
		return err
	})
	if pgErr, ok := errors.AsType[*pgconn.PgError](err); ok && pgErr.ConstraintName == "orders_pkey" {
		return 0, nil, &httpError{http.StatusConflict, "This order already exists."}
	}
	if err != nil {
		return 0, nil, err
	}
	// The order is committed. If the process crashes here, the event is never published.
	if err := s.publisher.publish(ctx, "order.created", "order-"+o.ID, payload); err != nil {
		return 0, nil, err
	}
	return http.StatusCreated, map[string]string{"id": o.ID}, nil
}
