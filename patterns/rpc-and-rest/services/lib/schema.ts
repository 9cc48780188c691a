import { db } from 'orrery'

const schema = `
  create table customers (
    id integer generated always as identity primary key,
    first_name text not null, last_name text not null, city text not null,
    version integer not null default 1);
  create table accounts (
    id integer primary key, customer_id integer not null references customers,
    balance bigint not null default 0);
  create table transfers (
    id text primary key check (id <> ''), cents bigint not null check (cents > 0),
    payer integer not null references accounts,
    payee integer not null references accounts check (payee <> payer));
  insert into customers (first_name, last_name, city)
    select (array['Ada', 'Bob', 'Mary Ann'])[n % 3 + 1],
      (array['Berg', 'Dahl', 'Holm', 'Vega'])[n % 4 + 1], 'Vienna'
    from generate_series(1, 40) as n;
  insert into accounts (id, customer_id) select n, n from generate_series(1, 9) as n`

// If the database is unavailable, the migration throws an error,
// and the platform starts the instance again.
await db.migrate(schema)
