"""A webhook receiver with three bugs. Do not copy it."""

import hashlib
import hmac
import os

from flask import abort, request

from database import migrate, pool
from server import app, read_json, serve

SECRET = os.environ["APP_WEBHOOK_SECRET"].encode()

migrate("""
    create table if not exists processed_events (id text primary key);
    create table if not exists credits (
        event_id text not null, account text not null, cents bigint not null
    );
    create table if not exists accounts (
        id text primary key, plan text not null, version bigint not null
    )
""")


@app.post("/webhook")
def receive():
    expected = hmac.new(SECRET, request.get_data(), hashlib.sha256).hexdigest()
    given = request.headers.get("x-signature", "")
    if not hmac.compare_digest(expected.encode(), given.encode()):
        abort(401, "The signature is wrong.")
    event = read_json(id=str, account=str, cents=int, plan=str, version=int)
    with pool.connection() as db:
        seen = db.execute("select 1 from processed_events where id = %(id)s", event)
        if seen.fetchone():
            return "", 204
        db.execute("insert into credits values (%(id)s, %(account)s, %(cents)s)", event)
        db.execute(
            """insert into accounts values (%(account)s, %(plan)s, %(version)s)
               on conflict (id) do update
               set plan = excluded.plan, version = excluded.version""",
            event,
        )
        db.execute(
            "insert into processed_events values (%(id)s) on conflict do nothing", event
        )
    return "", 204


serve()
