export const bankSchema = `
  create table accounts (id integer primary key);
  create table transfers (
    id text primary key check (id <> ''), cents bigint not null check (cents > 0),
    payer integer not null references accounts, payee integer not null references accounts);
  create index on transfers (payee, id);
  create table invoices (
    id bigint primary key, payee integer not null references accounts, cents integer not null)`

export const catalogSchema = `
  create table movies (
    id integer generated always as identity primary key,
    title text not null, year integer not null, genre text not null);
  create table reviews (
    id integer generated always as identity primary key,
    movie_id integer not null references movies on delete cascade, stars integer not null);
  create index on reviews (movie_id, id)`
