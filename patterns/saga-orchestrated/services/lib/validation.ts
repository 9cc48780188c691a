export type Purchase = { id: string; customer: string; seat: string; price: number }

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

// A step that an invalid value breaks would be retried forever.
export function isPurchase({ id, customer, seat, price }: Record<string, unknown>): boolean {
  const hasPrice = Number.isInteger(price) && Number(price) > 0 && Number(price) < 2 ** 31
  return hasPrice && [id, customer, seat].every(isName)
}
