export const sampleAccounts = `
  insert into accounts (id, balance) values ('ada', 0), ('bob', 0), ('cyd', 0)`
