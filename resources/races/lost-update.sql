-- Lost update
-- Two deposits read the same balance, and each writes its own sum.
create table accounts (id integer primary key, balance integer not null);
insert into accounts values (1, 100);

-- session first
begin;
select balance from accounts where id = 1 \gset
update accounts set balance = :balance + 10 where id = 1;
commit;

-- session second
begin;
select balance from accounts where id = 1 \gset
update accounts set balance = :balance + 20 where id = 1;
commit;
