#!/usr/bin/env bash
# Measures the CPU time that a PostgreSQL server spends on typical statements, relative to a read by
# key. It needs Linux and a user other than root.
# Usage: bench/postgres-costs.sh FOLDER_OF_THE_PROGRAMS [PATTERN_OF_THE_NAMES_TO_MEASURE]
#
# These are the results on PostgreSQL 18 with eight clients. In parentheses are those of the model,
# with the example values in docs/author/lab-definitions.md. A transfer
# consists of a read, two updates, and an insert.
#   `begin` and `commit`: 0.5 (0.4)
#   Update by key: 2.3 (2.0)
#   Insert of 1, 10, and 100 narrow rows with one index: 2.2, 2.7, and 6.2 (1.9, 5.2, and 38)
#   Insert of 1 and 100 wide rows with three indexes and a foreign key: 3.9 and 38 (2.2 and 48)
#   Transfer in a transaction: 6.7 (6.2)
#   Transfer in a function: 2.7 (3.3)
#   100 transfers in one call: 57 (144)
#   100 reads by key in a function: 8.3 (24)
#   Read of 100 rows: 1.9 (2.1)
#   Top 10 of 1,000 rows without an index: 2.0 (2.1)
set -euo pipefail
bin=${1:?Pass the folder that contains initdb, pg_ctl, psql, and pgbench.}
pattern="Read by key|${2:-.}"
work=$(mktemp -d)
trap '"$bin/pg_ctl" -D "$work/data" -m immediate stop >/dev/null; rm -rf "$work"' EXIT
export PGHOST=$work PGPORT=5432 PGDATABASE=postgres PGUSER=postgres

"$bin/initdb" -D "$work/data" -U postgres -A trust --no-sync >/dev/null
"$bin/pg_ctl" -D "$work/data" -l "$work/log" -w start \
  -o "-c listen_addresses= -k $work -c autovacuum=off" >/dev/null
"$bin/psql" -q <<'SQL'
create table accounts (id int primary key, balance bigint not null);
insert into accounts select n, 1000 from generate_series(1, 100000) n;
create table entries (id bigserial primary key, account int, amount int);
create table orders (
  id uuid primary key default gen_random_uuid(), account int references accounts,
  reference text unique default md5(random()::text), created timestamptz default now(),
  note text default repeat('x', 200));
create index on orders (account, created);
create table scores as select n as id, (n * 7919) % 1000 as score from generate_series(1, 1000) n;
create function transfer(payer int, payee int) returns void language plpgsql as $$
begin
  perform balance from accounts where id = payer;
  update accounts set balance = balance - 1 where id = payer;
  update accounts set balance = balance + 1 where id = payee;
  insert into entries (account, amount) values (payer, 1);
end $$;
create function read_many(first int) returns void language plpgsql as $$
begin
  for n in first..first + 99 loop perform balance from accounts where id = n; end loop;
end $$;
vacuum analyze;
SQL

# The server adds the CPU time of each backend that has exited to its own counters.
read_ticks() { awk '{ print $16 + $17 }' "/proc/$(head -1 "$work/data/postmaster.pid")/stat"; }

# Eight clients share their flushes, and each has its own accounts. Like `pg`, they do not prepare.
measure() {
  local name=$1 count=$2 before
  [[ $name =~ $pattern ]] || return 0
  printf '\\set a :client_id * 12000 + random(1, 11000)\n%s\n' "${3//; /;$'\n'}" >"$work/script"
  before=$(read_ticks)
  "$bin/pgbench" -n -M extended -c 8 -t $((count / 8)) -f "$work/script" >/dev/null
  sleep 0.1
  echo "$name|$count|$(($(read_ticks) - before))"
}

insert='insert into entries (account, amount) select :a, n from generate_series'
order='insert into orders (account) select :a::int + 9 * n from generate_series'
add='update accounts set balance = balance + 1 where id'
read='select balance from accounts where id = :a'
for _ in 1 2; do
  measure 'Read by key' 8000 "$read;"
  measure 'begin and commit' 12000 'begin; commit;'
  measure 'Update by key' 4000 "$add = :a;"
  measure 'Insert of 1 row' 4000 "$insert(1, 1) n;"
  measure 'Insert of 10 rows' 3200 "$insert(1, 10) n;"
  measure 'Insert of 100 rows' 960 "$insert(1, 100) n;"
  measure 'Insert of 1 order' 2400 "$order(1, 1) n;"
  measure 'Insert of 100 orders' 240 "$order(1, 100) n;"
  measure 'Update of 100 rows' 800 "$add between :a and :a::int + 99;"
  measure 'Transfer in a transaction' 1200 \
    "begin; $read; $add = :a; $add = :a::int + 1; $insert(1, 1) n; commit;"
  measure 'Transfer in a function' 2400 'select transfer(:a, :a::int + 1);'
  measure '100 transfers in one call' 80 \
    'select transfer(:a::int + n, :a::int + n + 1) from generate_series(1, 100) n;'
  measure '100 reads in a function' 800 'select read_many(:a);'
  measure 'Read of 100 rows' 3200 'select * from accounts where id between :a and :a::int + 99;'
  measure 'Top 10 of 1,000 rows' 2000 'select id from scores order by score desc limit 10;'
done | awk -F'|' -v hz="$(getconf CLK_TCK)" '
  !($1 in count) { names[++n] = $1 }
  { count[$1] += $2; us[$1] += $3 * 1e6 / hz }
  END {
    for (i = 1; i <= n; i++) {
      each = us[names[i]] / count[names[i]]
      if (i == 1) unit = each
      printf "%-28s %8.0f µs %7.1f\n", names[i], each, each / unit
    }
  }'
