"""A daily billing job that any number of instances can run or repeat at any time."""

import datetime

from flask import abort

from database import migrate, pool
from server import app, read_json, serve

migrate("""
    create table if not exists customers (id bigint primary key);
    insert into customers values (1), (2), (3) on conflict do nothing;
    create table if not exists invoices (
        billing_date date not null,
        customer_id bigint not null references customers,
        primary key (billing_date, customer_id)
    )
""")


# A lease could save the second instance its work, but it cannot prevent a duplicate,
# because an instance that was paused does not know that its lease has expired.
@app.post("/jobs/billing")
def bill():
    try:
        date = datetime.date.fromisoformat(read_json(date=str)["date"])
    except ValueError:
        abort(400, "The date must have the form 2026-01-31.")
    with pool.connection() as db:
        # Each invoice commits alone, so a repeated run adds only the missing ones.
        for (customer,) in db.execute("select id from customers").fetchall():
            db.execute(
                "insert into invoices values (%s, %s) on conflict do nothing",
                [date, customer],
            )
    return "", 204


serve()
