import pino from 'pino'

export async function probe() {
  const lines: unknown[] = []
  const options = { base: null, timestamp: false, redact: ['user.password', 'err.stack'] }
  const logger = pino(options, { write: (line) => lines.push(JSON.parse(line)) })
  logger.debug('This is below the level.')
  logger.child({ requestId: 7 }).info({ user: { password: 'secret' } }, 'placed %d orders', 2)
  logger.error(new RangeError('out of stock'))
  return lines
}
