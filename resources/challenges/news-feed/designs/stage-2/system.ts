export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'medium', database: 'main' },
    worker: { replicas: 1, size: 'small' },
  },
  databases: { main: { zone: 'a' } },
  caches: { cache: { zone: 'a', size: 'small' } },
  broker: { zone: 'a' },
}
