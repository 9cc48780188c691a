/** Makes the `events` package implement or warn about the options that Node.js has added. */

const constructorHeader = 'function EventEmitter() {'
const refuseCapture =
  "require('orrery:warnings').refuse('The option captureRejections', 'Catch the error in the listener.')"

const onceHeader = 'function once(emitter, name) {'
const onceWithSignal = `function onceWithSignal(emitter, name, signal) {
  return new Promise((resolve, reject) => {
    const isEmitter = typeof emitter.on === 'function';
    const settle = (finish, value) => {
      emitter[isEmitter ? 'removeListener' : 'removeEventListener'](name, onEvent);
      if (isEmitter) emitter.removeListener('error', onError);
      signal.removeEventListener('abort', onAbort);
      finish(value);
    };
    const onEvent = (...args) => settle(resolve, args);
    const onError = (error) => settle(reject, error);
    const onAbort = () => {
      const error = new Error('The operation was aborted', { cause: signal.reason });
      settle(reject, Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' }));
    };
    if (signal.aborted) return onAbort();
    signal.addEventListener('abort', onAbort);
    emitter[isEmitter ? 'on' : 'addEventListener'](name, onEvent);
    if (isEmitter && name !== 'error') emitter.on('error', onError);
  });
}`

const iterateEvents = `module.exports.on = function on(emitter, name, { signal, close = [] } = {}) {
  const queue = [];
  let failure = null;
  let isClosed = false;
  let wake = () => {};
  const isEmitter = typeof emitter.on === 'function';
  const stop = () => {
    isClosed = true;
    for (const [event, listener] of listeners)
      emitter[isEmitter ? 'removeListener' : 'removeEventListener'](event, listener);
    signal?.removeEventListener('abort', onAbort);
    wake();
  };
  const onError = (error) => { failure = { error }; stop(); };
  const onAbort = () => {
    const error = new Error('The operation was aborted', { cause: signal.reason });
    onError(Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' }));
  };
  const listeners = [[name, (...args) => { queue.push(args); wake(); }], ...close.map((event) => [event, stop])];
  if (isEmitter && name !== 'error') listeners.push(['error', onError]);
  for (const [event, listener] of listeners) emitter[isEmitter ? 'on' : 'addEventListener'](event, listener);
  signal?.addEventListener('abort', onAbort);
  if (signal?.aborted) onAbort();
  return (async function* () {
    try {
      while (queue.length > 0 || !isClosed) {
        if (queue.length > 0) yield queue.shift();
        else await new Promise((resolve) => { wake = resolve; });
      }
      if (failure !== null) throw failure.error;
    } finally {
      stop();
    }
  })();
};
module.exports.setMaxListeners = function setMaxListeners(count = 10, ...targets) {
  if (targets.length === 0) EventEmitter.defaultMaxListeners = count;
  for (const target of targets) target.setMaxListeners?.(count);
};`

const abortListener = `module.exports.captureRejectionSymbol = Symbol.for('nodejs.rejection');
module.exports.addAbortListener = function addAbortListener(signal, listener) {
  if (typeof signal?.aborted !== 'boolean' || typeof listener !== 'function') {
    const error = new TypeError('addAbortListener() needs an AbortSignal and a function');
    throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
  }
  const target = signal.aborted ? new EventTarget() : signal;
  target.addEventListener('abort', listener, { once: true });
  if (signal.aborted) {
    const event = Object.defineProperty(new Event('abort'), 'target', { value: signal });
    queueMicrotask(() => target.dispatchEvent(event));
  }
  return { __proto__: null, [Symbol.dispose]: () => target.removeEventListener('abort', listener) };
};`

function insertAfter(source: string, header: string, statement: string): string {
  if (!source.includes(header)) throw new Error(`Cannot patch the events package: no '${header}'.`)
  return source.replace(header, `${header} ${statement};`)
}

export function patchEvents(source: string): string {
  const check = `if (arguments[0]?.captureRejections) ${refuseCapture}`
  const wait = 'if (arguments[2]?.signal) return onceWithSignal(emitter, name, arguments[2].signal)'
  const withCheck = insertAfter(source, constructorHeader, check)
  return `${insertAfter(withCheck, onceHeader, wait)}\n${onceWithSignal}\n${iterateEvents}\n${abortListener}`
}
