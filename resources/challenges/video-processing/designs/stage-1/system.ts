export default {
  entry: 'api',
  services: {
    api: { replicas: 1, size: 'small', database: 'main' },
    worker: { replicas: 1, size: 'small' },
  },
  databases: { main: { zone: 'a' } },
  broker: { zone: 'a' },
}
