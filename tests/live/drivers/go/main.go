// Uses a live transactional-outbox with a pool of pgx.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const insert = "insert into orders values ($1, 'lens', $2)"
const query = "select quantity, now() from orders where id = $1"

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func main() {
	ctx := context.Background()
	pool, err := pgxpool.New(ctx, os.Args[1])
	check(err)
	defer pool.Close()
	check(pool.Ping(ctx))

	var quantity int
	var now time.Time
	check(pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, insert, "pgx", 2); err != nil {
			return err
		}
		return tx.QueryRow(ctx, query, "pgx").Scan(&quantity, &now)
	}))
	if quantity != 2 || time.Since(now).Abs() > time.Hour {
		log.Panic("wrong row: ", quantity, now)
	}

	batch := &pgx.Batch{}
	batch.Queue(insert, "pgx-batch", 1)
	batch.Queue(insert, "pgx", 1)
	err = pool.SendBatch(ctx, batch).Close()
	if duplicate, ok := errors.AsType[*pgconn.PgError](err); !ok || duplicate.Code != "23505" {
		log.Panic("the duplicate was not refused: ", err)
	}
	if err := pool.QueryRow(ctx, query, "pgx-batch").Scan(&quantity, &now); !errors.Is(err, pgx.ErrNoRows) {
		log.Panic("the batch was not atomic: ", err)
	}
	fmt.Println("ok")
}
