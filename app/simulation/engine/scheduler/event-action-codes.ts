/** The kinds of scheduled event. `scheduled-event-handlers.ts` maps each one to its handler. */
export const ScheduledActionCode = {
  boot: 0,
  arrival: 1,
  receive: 2,
  begin: 3,
  settle: 4,
  timeout: 5,
  wake: 6,
  fire: 7,
  worked: 8,
  accept: 9,
  confirm: 10,
  deliver: 11,
  acknowledge: 12,
  expire: 13,
  retry: 14,
  closeSession: 15,
  crash: 16,
  restart: 17,
  start: 18,
  cut: 19,
  heal: 20,
  pause: 21,
  unpause: 22,
  slow: 23,
  unslow: 24,
  statement: 25,
  finished: 26,
  answer: 27,
  gone: 28,
  publishTimeout: 29,
  /** A call that arrived before its instance was ready is dispatched. */
  dispatch: 30,
  /** An overtaken delivery times out. */
  patience: 31,
  /** A partition reaches the connection timeout. */
  silence: 32,
  /** A broker connection breaks (`giveUp`), and its unconfirmed publishes fail (`unconfirmed`). */
  giveUp: 33,
  unconfirmed: 34,
  /** An instance reconnects to the broker. */
  connect: 35,
  /** A message is lost with its broken connection. */
  lapse: 36,
  /** A consumer starts on a prefetched message. */
  takeUp: 37,
  /** Log records reach the end of their retention period. */
  forget: 38,
  /** An instance's startup delay ends. */
  launched: 40,
  /** A draining instance finishes its work or reaches its deadline. */
  leave: 41,
  /** A platform request completes, and its caller is notified. */
  obeyed: 42,
  /** A `stop` fault takes effect. */
  stop: 43,
  /** A caller learns that its call was aborted. */
  abort: 44,
  /** A `skew` fault takes effect. */
  skew: 45,
  /** The function in the event's subject is called. Metering uses this for its own work. */
  callback: 46,
  /** A message arrives on an ordered connection. */
  segment: 47,
  /** A segment arrives on a socket between an instance and the broker. */
  packet: 48,
} as const
