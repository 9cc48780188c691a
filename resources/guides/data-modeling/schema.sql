-- Each design of the email address starts with the same orders and receives an update of one row.
create table orders (order_id integer primary key, customer_id integer, product text, email text);
insert into orders values
  (1, 7, 'lamp', 'old@example.com'),
  (2, 8, 'desk', 'other@example.com'),
  (3, 7, 'chair', 'old@example.com'),
  (4, 7, 'lamp', 'old@example.com');

create table emails_by_order as select order_id, email from orders;
alter table emails_by_order add primary key (order_id);
create table emails_by_customer as select distinct customer_id, email from orders;
alter table emails_by_customer add primary key (customer_id);
create table emails_by_product as select distinct customer_id, product, email from orders;
alter table emails_by_product add primary key (customer_id, product);

update orders set email = 'new@example.com' where order_id = 4;
update emails_by_order set email = 'new@example.com' where order_id = 4;
update emails_by_customer set email = 'new@example.com' where customer_id = 7;
update emails_by_product set email = 'new@example.com' where customer_id = 7 and product = 'lamp';

-- The history has 80 customers with 50 orders each, and 40 orders per day.
create table history as
select
  left(md5(n::text), 8) as order_id,
  n % 80 + 1 as customer_id,
  date '2025-01-01' + n / 40 as placed_on,
  timestamp '2025-01-01' + n * interval '36 minutes' as placed_at,
  (array['lamp', 'desk', 'chair', 'shelf'])[get_byte(sha256(n::text::bytea), 0) % 4 + 1] as product
from generate_series(0, 3999) as n;

-- Each choice of keys gets its own copy of the history, in four partitions.
do $$
declare
  design record;
begin
  for design in
    select * from (values
      ('by_order_id', 'order_id', 'order_id'),
      ('by_customer_id', 'customer_id', 'customer_id'),
      ('by_placed_on', 'placed_on', 'placed_on'),
      ('sorted_by_id', 'customer_id', 'customer_id, order_id, placed_at'),
      ('sorted_by_date', 'customer_id', 'customer_id, placed_at, order_id'),
      ('sorted_by_product', 'customer_id', 'customer_id, product, placed_at')
    ) as designs (name, partition_key, index_columns)
  loop
    execute format(
      'create table %I (like history) partition by hash (%I)', design.name, design.partition_key);
    for part in 0..3 loop
      execute format(
        'create table %I partition of %I for values with (modulus 4, remainder %s)',
        design.name || '_' || part, design.name, part);
    end loop;
    execute format('insert into %I select * from history order by %s',
      design.name, design.index_columns);
    execute format('create index on %I (%s)', design.name, design.index_columns);
    execute format('analyze %I', design.name);
  end loop;
end
$$;
