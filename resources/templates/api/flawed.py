"""An API for transfers with a race and a crash bug. Do not copy it."""

from flask import abort, request

from database import migrate, pool
from server import app, read_json, serve

migrate("""
    create table if not exists accounts (id text primary key, cents bigint not null);
    create table if not exists transfers (
        request_id text primary key, source text, target text, cents bigint
    );
    insert into accounts values ('acct_1', 100), ('acct_2', 100), ('acct_3', 100)
    on conflict do nothing
""")


@app.post("/transfers")
def create_transfer():
    transfer = read_json(source=str, target=str, cents=int)
    transfer["id"] = request.headers["idempotency-key"]
    with pool.connection() as db:
        seen = db.execute("select 1 from transfers where request_id = %(id)s", transfer)
        if seen.fetchone():
            return {"id": transfer["id"]}, 201
        source = db.execute(
            "select cents from accounts where id = %(source)s", transfer
        )
        if source.fetchone()[0] < transfer["cents"]:
            abort(422, "The balance is too low.")
        claim = db.execute(
            """insert into transfers values (%(id)s, %(source)s, %(target)s, %(cents)s)
               on conflict do nothing""",
            transfer,
        )
        if claim.rowcount == 1:
            change = "update accounts set cents = cents + %s where id = %s"
            db.execute(change, [-transfer["cents"], transfer["source"]])
            db.execute(change, [transfer["cents"], transfer["target"]])
    return {"id": transfer["id"]}, 201


serve()
