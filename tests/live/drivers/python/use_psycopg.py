"""Uses a live transactional-outbox with psycopg, directly and through SQLAlchemy."""

import datetime
import decimal
import sys
import threading

import psycopg
import sqlalchemy

INSERT = "insert into orders values (%s, 'lens', %s)"
SELECT = "select quantity, now(), 1.5::numeric from orders where id = %s"

with psycopg.connect(sys.argv[1], options="-c statement_timeout=90s") as db:
    notices = []
    db.add_notice_handler(lambda notice: notices.append(notice.message_primary))
    assert db.execute("show statement_timeout").fetchone() == ("90s",)
    # The sixth execution prepares the statements, and a rollback deallocates them.
    for n in range(8):
        db.execute(INSERT, (f"psycopg-{n}", 2))
        quantity, now, price = db.execute(SELECT, (f"psycopg-{n}",), binary=n % 2 == 1).fetchone()
        assert (quantity, type(now), price) == (2, datetime.datetime, decimal.Decimal("1.5"))
        db.commit()
    try:
        db.cursor().executemany(INSERT, [("psycopg-batch", 1), ("psycopg-0", 1)])
        raise AssertionError("The duplicate was accepted.")
    except psycopg.errors.UniqueViolation as error:
        assert error.diag.constraint_name == "orders_pkey"
        db.rollback()
    assert db.execute(SELECT, ("psycopg-batch",)).fetchone() is None

    with db.cursor("export") as cursor:
        cursor.execute("select generate_series(1, %s)", (5,))
        assert cursor.fetchmany(2) == [(1,), (2,)]
        assert cursor.fetchall() == [(3,), (4,), (5,)]
    assert db.execute("select from orders where id = %s for update", ("psycopg-0",)).rowcount == 1

    db.execute("do $$ begin raise notice 'hello'; end $$")
    assert notices == ["hello"], notices

    threading.Timer(1, db.cancel).start()
    try:
        db.execute("select pg_sleep(%s)", (600,))
        raise AssertionError("The query was not canceled.")
    except psycopg.errors.QueryCanceled:
        db.rollback()
    try:
        with db.cursor().copy("copy orders from stdin") as copy:
            copy.write_row(("copied", "lens", 1))
        raise AssertionError("COPY was accepted.")
    except psycopg.errors.FeatureNotSupported as error:
        assert "COPY" in str(error)

engine = sqlalchemy.create_engine(sys.argv[1])
orders = sqlalchemy.Table("orders", sqlalchemy.MetaData(), autoload_with=engine)
with engine.begin() as connection:
    connection.execute(orders.insert().values(id="sqlalchemy", item="lens", quantity=2))
    assert connection.scalar(sqlalchemy.func.count(orders.c.id).select()) >= 9
print("ok")
