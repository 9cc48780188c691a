/** Numbers of the things an event can do; the table behind them is `dispatch.ts`. */
export const Act = {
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
  /** A call that came before its instance was ready finds its handler. */
  dispatch: 30,
  /** An overtaken delivery has waited long enough. */
  patience: 31,
  /** A cut has lasted as long as a connection bears. */
  silence: 32,
  /** A connection to the broker is given up, and what was not confirmed over it. */
  giveUp: 33,
  unconfirmed: 34,
  /** An instance connects to the broker again. */
  connect: 35,
  /** A connection is given up with a message in it. */
  lapse: 36,
  /** A consumer comes to a message that was sent to it ahead. */
  takeUp: 37,
  /** Records of a log have been kept long enough. */
  forget: 38,
  /** The platform has started an instance. */
  launched: 40,
  /** One that is being stopped has finished, or its time is up. */
  leave: 41,
  /** Who asked the platform learns that it is done. */
  obeyed: 42,
  /** A fault has the platform stop instances. */
  stop: 43,
} as const
