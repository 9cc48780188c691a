"""A daily billing job whose lease does not protect it. Do not copy it."""

from database import migrate, pool
from server import app, read_json, serve

migrate("""
    create table if not exists customers (id bigint primary key);
    insert into customers values (1), (2), (3) on conflict do nothing;
    create table if not exists invoices (
        billing_date date not null, customer_id bigint not null references customers
    );
    create table if not exists job_runs (
        billing_date date primary key,
        leased_until timestamptz not null,
        is_done boolean not null default false
    )
""")


@app.post("/jobs/billing")
def bill():
    date = read_json(date=str)["date"]
    with pool.connection() as db:
        lease = db.execute(
            """insert into job_runs values (%s, now() + interval '1 second')
               on conflict (billing_date) do update
               set leased_until = excluded.leased_until
               where job_runs.leased_until < now() and not job_runs.is_done""",
            [date],
        )
        if lease.rowcount == 0:
            done = db.execute(
                "select 1 from job_runs where billing_date = %s and is_done", [date]
            )
            return "", 204 if done.fetchone() else 409
        for (customer,) in db.execute("select id from customers").fetchall():
            db.execute("insert into invoices values (%s, %s)", [date, customer])
        db.execute("update job_runs set is_done = true where billing_date = %s", [date])
    return "", 204


serve()
