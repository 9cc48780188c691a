// The service runs each statement once, as a migration.
// The primary key already has an index on id.
export const indexes: string[] = [
  // The form is: create index <name> on <table> (<column>).
  // PostgreSQL builds a B-tree by default.
  'create index sales_customer on sales (customer_id)',
]
