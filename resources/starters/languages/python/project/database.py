"""The connection pool for PostgreSQL."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from typing import LiteralString

from psycopg import Connection, OperationalError
from psycopg_pool import ConnectionPool


def check_connection(connection: Connection) -> None:
    """Raise an exception if the server has closed a connection while it was idle."""
    try:
        ConnectionPool.check_connection(connection)
    except OperationalError:
        # The others are probably closed too, and the pool waits longer after each one.
        pool.check()
        raise


# With autocommit, a statement outside `transaction` leaves no transaction open.
pool = ConnectionPool(
    os.environ["DATABASE_URL"],
    min_size=2,
    max_size=10,
    timeout=5,
    check=check_connection,
    kwargs={
        "autocommit": True,
        "connect_timeout": 5,
        "options": "-c statement_timeout=10s",
    },
    open=True,
)
pool.wait()


@contextmanager
def transaction() -> Iterator[Connection]:
    """Commit when the block ends, or roll back if it raises an exception."""
    with pool.connection() as connection, connection.transaction():
        yield connection


def migrate(statements: LiteralString) -> None:
    """Run statements such as `create table if not exists`, in one instance at a time.

    A larger service would use a migration tool instead.
    """
    with transaction() as connection:
        connection.execute("select pg_advisory_xact_lock(1)")
        connection.execute(statements)
