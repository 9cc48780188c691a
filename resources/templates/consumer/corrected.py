"""A consumer that books each payment once, and sets aside those that always fail."""

from typing import Any

from consumer import consume
from database import migrate, transaction
from queues import QUEUE_ARGUMENTS, declare_dead_letter_queue

migrate("""
    create table if not exists payments (
        id text primary key, account text not null, cents bigint not null
    );
    create table if not exists balances (
        account text primary key, cents bigint not null
    )
""")


def book(payment: dict[str, Any]) -> None:
    # The payment commits with the balance, so a crash keeps both or neither.
    with transaction() as db:
        # A simultaneous copy waits here until this transaction has ended.
        claim = db.execute(
            """insert into payments values (%(id)s, %(account)s, %(cents)s)
               on conflict do nothing""",
            payment,
        )
        if claim.rowcount == 0:
            return
        # The database adds the amount, so a concurrent payment is not overwritten.
        db.execute(
            """insert into balances values (%(account)s, %(cents)s)
               on conflict (account)
               do update set cents = balances.cents + %(cents)s""",
            payment,
        )


declare_dead_letter_queue()
# The acknowledgment follows the commit, so a crash causes a redelivery and no loss.
consume("payments", book, retry_delay_seconds=0.1, arguments=QUEUE_ARGUMENTS)
