import { reportRefusal } from '../report-refusal.ts'

/** Properties that the language and libraries read to find out what an object is. */
const probedProperties = /^(then|toJSON|inspect|asymmetricMatch|status|defineCommand|[_$].*)$/

/** Makes every unknown method of a client or a prototype throw an error that explains it. */
export function refuseUnknownMethods<Client extends object>(
  client: Client,
  explain: (name: string) => string,
): Client {
  const get = (target: object, name: string | symbol, receiver: unknown): unknown => {
    if (typeof name === 'symbol' || name in target || probedProperties.test(name)) {
      return Reflect.get(target, name, receiver)
    }
    return () => {
      throw reportRefusal(new TypeError(explain(name)))
    }
  }
  const inherited: object = Object.create(Object.getPrototypeOf(client))
  return Object.setPrototypeOf(client, new Proxy(inherited, { get }))
}
