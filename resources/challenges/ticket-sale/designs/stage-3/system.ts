export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'small' },
    // This declares sales-0 to sales-2, each with its own database.
    sales: { shards: 3, replicas: 2, size: 'small', database: 'main' },
  },
  databases: { main: { zone: 'a' } },
}
