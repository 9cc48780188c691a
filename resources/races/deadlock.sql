-- Deadlock
-- Two transfers lock the same accounts in opposite orders.
create table accounts (id integer primary key, balance integer not null);
insert into accounts values (1, 50), (2, 50);

-- session first
begin;
update accounts set balance = balance - 10 where id = 1;
update accounts set balance = balance + 10 where id = 2;
commit;

-- session second
begin;
update accounts set balance = balance - 5 where id = 2;
update accounts set balance = balance + 5 where id = 1;
commit;

-- invariant
select sum(balance) = 100 from accounts;
