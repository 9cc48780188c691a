const list = (condition: string): string =>
  `select id, amount, status from sales where ${condition} order by id`

const total = (condition: string): string =>
  `select count(*)::integer as count, sum(amount)::float8 as total from sales where ${condition}`

const queries = new Map(
  Object.entries({
    byId: list('id = $1'),
    byCustomer: list('customer_id = $1'),
    byCustomerRange: list('customer_id between $1 and $2'),
    byCustomerProduct: list('customer_id = $1 and product_id = $2'),
    byCustomerProductDay: list('customer_id = $1 and product_id = $2 and day = $3'),
    byProduct: list('product_id = $1'),
    byDay: list('day = $1'),
    byReceipt: list('receipt = $1'),
    byReceiptRange: list('receipt between $1 and $2'),
    byIdRange: list('id between $1 and $2'),
    byEmail: list('lower(email) = lower($1)'),
    pending: list("status = 'pending'"),
    regionRevenue: total('region_id = $1'),
    storeRevenue: total('store_id = $1'),
    largestSales: `
      select id, amount, status from sales where product_id = $1
      order by amount desc, id limit 10`,
  }),
)

/** Clients name a query and supply values, but never SQL. */
export function getQuery(name: string): string {
  const sql = queries.get(name)
  if (sql === undefined) throw new Error(`The query ${name} does not exist.`)
  return sql
}
