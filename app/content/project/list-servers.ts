/** Describes the servers that a project needs. */
import type { LabDeployment } from '../../model/protocol/lab-deployment.ts'

export interface ProjectServer {
  readonly title: string
  /** The name in `compose.yaml`. */
  readonly host: string
  readonly port: number
  /** The variable with which Compose publishes the server on another port. */
  readonly portVariable: string
  /** The variable that selects an existing server, and its default in `support/`. */
  readonly variable: string
  readonly localUrl: string
  /** The value of that variable in the services' containers. Each database has its own URL. */
  readonly containerUrl?: string
  readonly image: string
  readonly environment?: Readonly<Record<string, string>>
  readonly dataFolder?: string
  readonly healthCommand: string
}

const postgres: ProjectServer = {
  title: 'PostgreSQL',
  host: 'postgres.server',
  port: 5432,
  portVariable: 'POSTGRES_PUBLISHED_PORT',
  variable: 'POSTGRES_URL',
  localUrl: 'postgres://app:app@127.0.0.1:5432/postgres',
  image: 'postgres:19',
  environment: { POSTGRES_USER: 'app', POSTGRES_PASSWORD: 'app' },
  dataFolder: '/var/lib/postgresql',
  healthCommand: 'pg_isready -h 127.0.0.1 -U app',
}

const rabbitMq: ProjectServer = {
  title: 'RabbitMQ',
  host: 'rabbitmq.server',
  port: 5672,
  portVariable: 'RABBITMQ_PUBLISHED_PORT',
  variable: 'AMQP_URL',
  localUrl: 'amqp://app:app@127.0.0.1:5672?heartbeat=10',
  containerUrl: 'amqp://app:app@rabbitmq.server:5672?heartbeat=10',
  image: 'rabbitmq:4.2',
  environment: {
    RABBITMQ_DEFAULT_USER: 'app',
    RABBITMQ_DEFAULT_PASS: 'app',
    // The node's name selects its data, so it must not change with the container.
    RABBITMQ_NODENAME: 'rabbit@localhost',
  },
  dataFolder: '/var/lib/rabbitmq',
  // As root, `rabbitmq-diagnostics` could create a cookie that the starting server cannot read.
  healthCommand: "bash -c '</dev/tcp/127.0.0.1/5672'",
}

const redis: ProjectServer = {
  title: 'Redis',
  host: 'redis.server',
  port: 6379,
  portVariable: 'REDIS_PUBLISHED_PORT',
  variable: 'REDIS_URL',
  localUrl: 'redis://127.0.0.1:6379',
  containerUrl: 'redis://redis.server:6379',
  image: 'redis:8',
  healthCommand: 'redis-cli ping',
}

const describeKafka = (partitions: number): ProjectServer => ({
  title: 'Kafka',
  host: 'kafka.server',
  port: 9092,
  portVariable: 'KAFKA_PUBLISHED_PORT',
  variable: 'KAFKA_BROKERS',
  localUrl: '127.0.0.1:9092',
  containerUrl: 'kafka.server:19092',
  image: 'apache/kafka:4.4.0',
  environment: {
    KAFKA_NODE_ID: '1',
    KAFKA_PROCESS_ROLES: 'broker,controller',
    KAFKA_LISTENERS: 'HOST://:9092,COMPOSE://:19092,CONTROLLER://:9093',
    KAFKA_ADVERTISED_LISTENERS: `HOST://127.0.0.1:\${KAFKA_PUBLISHED_PORT:-9092},COMPOSE://kafka.server:19092`,
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'HOST:PLAINTEXT,COMPOSE:PLAINTEXT,CONTROLLER:PLAINTEXT',
    KAFKA_INTER_BROKER_LISTENER_NAME: 'COMPOSE',
    KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
    KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:9093',
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1',
    KAFKA_NUM_PARTITIONS: String(partitions),
  },
  healthCommand: "bash -c '</dev/tcp/127.0.0.1/9092'",
})

export function listServers(
  packages: ReadonlySet<string>,
  { partitions }: LabDeployment,
): ProjectServer[] {
  const servers = new Map([
    ['pg', postgres],
    ['amqplib', rabbitMq],
    ['redis', redis],
    ['kafkajs', describeKafka(Math.max(1, ...Object.values(partitions)))],
  ])
  return [...servers].filter(([client]) => packages.has(client)).map(([, server]) => server)
}
