-- Read-only anomaly
-- A report sees the deposit, but the withdrawal pays a fee as if it had come before that deposit.
create table accounts (id text primary key, balance integer not null);
insert into accounts values ('checking', 0), ('savings', 0);

-- session withdrawal
begin;
select case when sum(balance) < 10 then 1 else 0 end as fee from accounts \gset
update accounts set balance = balance - 10 - :fee where id = 'checking';
commit;

-- session deposit
begin;
update accounts set balance = balance + 20 where id = 'savings';
commit;

-- session report
begin;
select id, balance from accounts order by id;
commit;
