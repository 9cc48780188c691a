"""Uses a live transactional-outbox with a pool of asyncpg, whose values are all binary."""

import asyncio
import decimal
import sys

import asyncpg

INSERT = "insert into orders values ($1, 'lens', $2)"
SELECT = "select quantity, 1.5::numeric, (quantity, item), array[id] from orders where id = $1"


async def place_order(pool, key):
    async with pool.acquire() as db, db.transaction():
        await db.execute(INSERT, key, 2)
        row = await db.fetchrow(SELECT, key)
        assert tuple(row) == (2, decimal.Decimal("1.5"), (2, "lens"), [key]), row


async def main():
    async with asyncpg.create_pool(sys.argv[1]) as pool:
        await asyncio.gather(*(place_order(pool, f"asyncpg-{n}") for n in range(20)))
        try:
            await pool.executemany(INSERT, [("asyncpg-batch", 2), ("asyncpg-invalid", 0)])
            raise AssertionError("The invalid order was accepted.")
        except asyncpg.CheckViolationError:
            assert await pool.fetchrow(SELECT, "asyncpg-batch") is None
        async with pool.acquire() as db:
            async with db.transaction():
                rows = db.cursor("select generate_series(1, 7)", prefetch=3)
                assert [row[0] async for row in rows] == [1, 2, 3, 4, 5, 6, 7]
            # The driver prepares a cached statement again if its columns have changed.
            await db.execute("create table visits (id int)")
            visit = "insert into visits values (1) returning *"
            await db.fetchrow(visit)
            await db.execute("alter table visits add page text")
            assert tuple(await db.fetchrow(visit)) == (1, None)
            assert await db.fetchval("select count(*) from visits") == 2
            await db.execute("create type size as enum ('small', 'large')")
            assert await db.fetchval("select $1::size[]", ["large"]) == ["large"]
            try:
                await db.execute("select pg_sleep($1)", 600, timeout=1)
                raise AssertionError("The query was not canceled.")
            except TimeoutError:
                assert await db.fetchval("select 7") == 7
    print("ok")


asyncio.run(main())
