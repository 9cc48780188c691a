/** Explains why a server cannot be used. No message contains a password. */

/** Formats a URL without its credentials and options. */
function describeAddress(url: string): string {
  const { protocol, host, pathname } = new URL(url)
  return `${protocol}//${decodeURIComponent(host)}${pathname}`
}

/** Removes the passwords of a URL from a message that a driver or a server produced. */
function redactPasswords(text: string, url: string): string {
  const { password, searchParams } = new URL(url)
  const decoded = new URLSearchParams(`p=${password.replaceAll('+', '%2B')}`).get('p')
  const secrets = [password, decoded, searchParams.get('password')]
  return secrets.reduce<string>(
    (redacted, secret) => (secret ? redacted.replaceAll(secret, '***') : redacted),
    text,
  )
}

/** Node.js reports the failures of several addresses as an error with a code and no message. */
export function describeError(error: unknown): string {
  const { message, code } = error as NodeJS.ErrnoException
  return (message || String(code)).replace(/\.$/, '')
}

export function createConnectionError(
  product: 'PostgreSQL' | 'RabbitMQ',
  url: string,
  error: unknown,
): Error {
  const flag = product === 'PostgreSQL' ? '--postgres' : '--amqp'
  const reason = redactPasswords(describeError(error), url)
  const { code = '' } = error as { code?: unknown }
  const isRefusedLogin = /^28/.test(String(code)) || /ACCESS.REFUSED|password/i.test(reason)
  const server = `${product} at ${describeAddress(url)}`
  if (/client password must be/.test(describeError(error)))
    return new Error(`${server} requires a password. Add it to the URL in ${flag}.`)
  // amqplib discards the reason that the broker gives at this step.
  if (/Expected ConnectionOpenOk/.test(describeError(error))) {
    return new Error(
      `${server} refused to open the virtual host. Check that the virtual host in ${flag} exists, that the user may access it, and that no connection limit has been reached.`,
    )
  }
  return new Error(
    isRefusedLogin
      ? `${server} refused the login: ${reason}. Check the user name and password in ${flag}.`
      : `Could not connect to ${server}: ${reason}. Check that the server is running and that the URL in ${flag} is correct.`,
  )
}
