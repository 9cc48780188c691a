import { db, knob, type Queryable } from 'orrery'
import { sampleProducts } from './sample-data.ts'
import type { PriceChange, ProductDocument } from './types.ts'

// The relational model stores each fact once. New rows are stored
// in the order of insertion, so a product's rows are scattered if
// each attribute is added to all products before the next one.
export async function migrate(): Promise<void> {
  const order = knob<string>('attributeRows') === 'adjacent' ? 'id, key' : 'key, id'
  await db.migrate(`
    create table products (
      id integer primary key,
      name text not null,
      price integer not null check (price > 0),
      version integer not null
    );
    create table attributes (
      product_id integer not null references products,
      name text not null,
      value text not null
    );
    insert into products select id, name, price, version from ${sampleProducts};
    insert into attributes
      select id, key, value from ${sampleProducts}, jsonb_each_text(attributes) order by ${order};
    create index attributes_product on attributes (product_id);
    analyze products, attributes;
  `)
}

// The row lock orders concurrent changes, so each one receives a
// higher version than the previous one.
export async function updatePrice(tx: Queryable, { product, price }: PriceChange): Promise<void> {
  const { rowCount } = await tx.query(
    'update products set price = $2, version = version + 1 where id = $1',
    [product, price],
  )
  if (rowCount === 0) throw new Error(`Product ${product} does not exist.`)
}

// One statement reads one snapshot, so the version matches the data.
export async function readDocument(product: number): Promise<ProductDocument> {
  const { rows } = await db.query<ProductDocument>(
    `select id, name, price, version,
       (select jsonb_object_agg(a.name, a.value) from attributes a
        where a.product_id = p.id) as attributes
     from products p where id = $1`,
    [product],
  )
  if (!rows[0]) throw new Error(`Product ${product} does not exist.`)
  return rows[0]
}

export async function readPrice(product: number): Promise<number | null> {
  const { rows } = await db.query('select price from products where id = $1', [product])
  return rows[0]?.price ?? null
}

export async function readAveragePrice(): Promise<number> {
  const { rows } = await db.query('select avg(price)::float8 as average from products')
  return rows[0].average
}
