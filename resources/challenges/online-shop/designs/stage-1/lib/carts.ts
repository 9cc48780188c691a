/**
 * Carts are append-only. A checkout skips the items that are
 * already in an order, so it never has to write to the cart.
 * The cost is that a checkout reads the customer's whole history.
 * A production system would delete the ordered items once their
 * keys can no longer be repeated.
 */
import { db } from 'orrery'

export interface CartItem {
  key: string
  customer: number
  product: number
}

await db.migrate(`
  create table cart_items (
    customer int, key text, product int not null, primary key (customer, key))`)

export async function addItems(items: CartItem[]): Promise<void> {
  // Inserting in a fixed order prevents deadlocks.
  await db.query(
    `insert into cart_items
     select * from unnest($1::int[], $2::text[], $3::int[]) order by 1, 2
     on conflict do nothing`,
    [
      items.map(({ customer }) => customer),
      items.map(({ key }) => key),
      items.map(({ product }) => product),
    ],
  )
}

export async function readCart(customer: number) {
  const sql = 'select key, product from cart_items where customer = $1'
  return (await db.query<Omit<CartItem, 'customer'>>(sql, [customer])).rows
}
