export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'medium', database: 'main' },
    carts: { replicas: 2, size: 'small', database: 'carts' },
  },
  databases: { main: { zone: 'a' }, carts: { zone: 'a' } },
  caches: { cache: { zone: 'a' } },
}
