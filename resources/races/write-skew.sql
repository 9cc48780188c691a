-- Write skew
-- Each doctor leaves after seeing that the other one is on call.
create table doctors (id integer primary key, is_on_call boolean not null);
insert into doctors values (1, true), (2, true);

-- session first
begin;
select count(*) > 1 as can_leave from doctors where is_on_call \gset
\if :can_leave
  update doctors set is_on_call = false where id = 1;
\endif
commit;

-- session second
begin;
select count(*) > 1 as can_leave from doctors where is_on_call \gset
\if :can_leave
  update doctors set is_on_call = false where id = 2;
\endif
commit;

-- invariant
select bool_or(is_on_call) from doctors;
