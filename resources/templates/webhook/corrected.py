"""A webhook receiver that applies each event once, in any order of delivery."""

import hashlib
import hmac
import os

from flask import abort, request

from database import migrate, transaction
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
    # The claim commits with the effects, so a crash keeps all of them or none.
    with transaction() as db:
        # A simultaneous copy waits here until this transaction has ended.
        claim = db.execute(
            "insert into processed_events values (%(id)s) on conflict do nothing", event
        )
        if claim.rowcount == 0:
            return "", 204
        db.execute("insert into credits values (%(id)s, %(account)s, %(cents)s)", event)
        # A late event still adds its credit, but it must not restore an older plan.
        db.execute(
            """insert into accounts values (%(account)s, %(plan)s, %(version)s)
               on conflict (id) do update
               set plan = excluded.plan, version = excluded.version
               where accounts.version < excluded.version""",
            event,
        )
    # The provider stops retrying after this response, so it follows the commit.
    return "", 204


serve()
