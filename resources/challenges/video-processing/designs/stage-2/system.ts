export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'small', database: 'main' },
    worker: { replicas: 3, size: 'small' },
  },
  databases: { main: { zone: 'a' } },
  broker: { zone: 'a' },
}
