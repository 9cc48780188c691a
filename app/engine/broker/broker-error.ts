/** What the broker refuses, in RabbitMQ's numbers and names. */

const names = {
  312: 'NO_ROUTE',
  403: 'ACCESS_REFUSED',
  404: 'NOT_FOUND',
  405: 'RESOURCE_LOCKED',
  406: 'PRECONDITION_FAILED',
} as const

/** Thrown for what a service asks of the broker and may not have; nothing has been changed. */
export class Refusal extends Error {
  readonly code: keyof typeof names

  constructor(code: keyof typeof names, why: string) {
    super(`${code} ${names[code]}: ${why}`)
    this.name = 'Refusal'
    this.code = code
  }
}
