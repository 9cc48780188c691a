export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'small', database: 'main' },
    worker: { replicas: 6, size: 'medium' },
  },
  databases: { main: { zone: 'a' } },
  broker: { zone: 'a' },
}
