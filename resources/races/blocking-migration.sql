-- Blocking migration
-- A migration waits for a long report, and a short read then waits behind the migration.
create table orders (id integer primary key, total integer not null);
insert into orders values (1, 30);

-- session report
begin;
select sum(total) from orders;
commit;

-- session migration autocommit
alter table orders add column note text;

-- session reader autocommit
select total from orders where id = 1;
