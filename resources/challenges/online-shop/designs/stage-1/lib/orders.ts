import { db } from 'orrery'

export interface Checkout {
  key: string
  customer: number
}

export type Cart = { key: string; product: number }[]

export interface Order extends Checkout {
  status: 'pending' | 'paid'
  cents: number
  items: { key: string; product: number; price: number | null }[]
}

// A stored function does the whole checkout in one round trip.
// The advisory lock serializes the checkouts of one customer.
// Products are locked in the order of their IDs, which prevents
// deadlocks between customers.
await db.migrate(`
  create table orders (
    customer int, key text, status text not null, cents int not null, items jsonb not null,
    created_at timestamptz not null default now(), primary key (customer, key));
  create index on orders (created_at) where status = 'pending';

  create function place_order(buyer int, order_key text, cart jsonb) returns orders as $$
  declare
    placed orders;
    item record;
    unit_price int;
    total int := 0;
    lines jsonb := '[]';
  begin
    perform pg_advisory_xact_lock(buyer);
    select * into placed from orders where customer = buyer and key = order_key;
    if found then return placed; end if;

    for item in
      select * from jsonb_to_recordset(cart) as c (key text, product int)
      where c.key not in (
        select jsonb_array_elements(items) ->> 'key' from orders where customer = buyer)
      order by product
    loop
      update products set stock = stock - 1 where id = item.product and stock > 0
      returning price into unit_price;
      total := total + coalesce(unit_price, 0);
      lines := lines || (to_jsonb(item) || jsonb_build_object('price', unit_price));
    end loop;

    insert into orders
    values (buyer, order_key, case total when 0 then 'paid' else 'pending' end, total, lines)
    returning * into placed;
    return placed;
  end $$ language plpgsql`)

/** Repeating a key returns the existing order. */
export async function placeOrder({ key, customer }: Checkout, cart: Cart): Promise<Order> {
  const { rows } = await db.query<Order>(
    'select key, customer, status, cents, items from place_order($1, $2, $3::text::jsonb)',
    [customer, key, JSON.stringify(cart)],
  )
  return rows[0]!
}

export async function listOrders({ customer }: { customer: number }) {
  const sql = 'select key, status, items from orders where customer = $1'
  return (await db.query<Pick<Order, 'key' | 'status' | 'items'>>(sql, [customer])).rows
}
