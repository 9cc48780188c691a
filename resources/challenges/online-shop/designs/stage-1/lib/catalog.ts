import { db } from 'orrery'

interface Product {
  id: number
  brand: string
  price: number
  stock: number
}

await db.migrate(`
  create table products (
    id int primary key, brand text not null, price int not null, stock int not null);
  create index on products (brand)`)

export async function setProduct({ id, brand, price, stock }: Product) {
  await db.query(
    `insert into products values ($1, $2, $3, $4)
     on conflict (id) do update set price = excluded.price`,
    [id, brand, price, stock],
  )
  return {}
}

export async function listProducts(brand: string) {
  const sql = 'select id, price from products where brand = $1'
  return (await db.query<Pick<Product, 'id' | 'price'>>(sql, [brand])).rows
}
