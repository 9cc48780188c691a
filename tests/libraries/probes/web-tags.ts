/** Libraries recognize these globals by their `Symbol.toStringTag`. */
export async function probe() {
  const classes = [
    URL,
    URLSearchParams,
    TextEncoder,
    TextDecoder,
    Event,
    CustomEvent,
    EventTarget,
    AbortController,
    AbortSignal,
    DOMException,
    Headers,
    Request,
    Response,
  ]
  const values = [...classes.map(({ prototype }) => prototype), crypto, crypto.subtle]
  return values.map((value) => Object.prototype.toString.call(value))
}
