-- Read skew
-- A report reads one account before a transfer and the other after it.
create table accounts (id integer primary key, balance integer not null);
insert into accounts values (1, 50), (2, 50);

-- session report
begin;
select balance from accounts where id = 1;
select balance from accounts where id = 2;
commit;

-- session transfer
begin;
update accounts set balance = balance - 10 where id = 1;
update accounts set balance = balance + 10 where id = 2;
commit;
