"""A consumer of payments with a race and a crash bug. Do not copy it."""

from typing import Any

from consumer import consume
from database import migrate, pool
from queues import QUEUE_ARGUMENTS, declare_dead_letter_queue

migrate("""
    create table if not exists payments (
        id text not null, account text not null, cents bigint not null
    );
    create table if not exists balances (
        account text primary key, cents bigint not null
    )
""")


def book(payment: dict[str, Any]) -> None:
    with pool.connection() as db:
        if db.execute("select 1 from payments where id = %(id)s", payment).fetchone():
            return
        db.execute(
            "insert into payments values (%(id)s, %(account)s, %(cents)s)", payment
        )
        db.execute(
            """insert into balances values (%(account)s, %(cents)s)
               on conflict (account)
               do update set cents = balances.cents + %(cents)s""",
            payment,
        )


declare_dead_letter_queue()
consume("payments", book, retry_delay_seconds=0.1, arguments=QUEUE_ARGUMENTS)
