-- Deadlock of two batches
-- Each session has one statement, but they insert the same keys in opposite orders.
create table tags (name text primary key);

-- session first
insert into tags values ('new'), ('sale') on conflict do nothing;

-- session second
insert into tags values ('sale'), ('new') on conflict do nothing;
