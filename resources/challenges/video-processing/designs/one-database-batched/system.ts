export default {
  entry: 'api',
  services: {
    api: { replicas: 4, size: 'large', database: 'main' },
  },
  databases: { main: { zone: 'a' } },
}
