"""An API that applies each transfer once, and never overdraws an account."""

from flask import abort, request

from database import migrate, transaction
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
    if transfer["cents"] <= 0 or transfer["source"] == transfer["target"]:
        abort(400, "A transfer needs a positive amount and two different accounts.")
    # A crash or a refusal rolls back the transfer together with its key.
    with transaction() as db:
        # A simultaneous copy waits here until this transaction has ended.
        claim = db.execute(
            """insert into transfers values (%(id)s, %(source)s, %(target)s, %(cents)s)
               on conflict do nothing""",
            transfer,
        )
        if claim.rowcount == 0:
            return {"id": transfer["id"]}, 201
        # Locking in the order of the IDs keeps opposite transfers from deadlocking.
        accounts = db.execute(
            """select id, cents from accounts where id in (%(source)s, %(target)s)
               order by id for update""",
            transfer,
        )
        balances = dict(accounts.fetchall())
        if len(balances) < 2:
            abort(404, "An account does not exist.")
        if balances[transfer["source"]] < transfer["cents"]:
            abort(422, "The balance is too low.")
        change = "update accounts set cents = cents + %s where id = %s"
        db.execute(change, [-transfer["cents"], transfer["source"]])
        db.execute(change, [transfer["cents"], transfer["target"]])
    return {"id": transfer["id"]}, 201


serve()
