export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'large', database: 'main' },
  },
  databases: { main: { zone: 'a' } },
}
