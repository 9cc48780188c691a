import { knob } from 'orrery'

// The invoice makes a row about 1.8 kB, so four fit on a page.
export const renderInvoice = (): string => 'Thank you for your order. '.repeat(70)

export const sampleOrders = `
  insert into orders (id, item, amount, invoice)
  select 'order-' || lpad(to_hex(n * 65535 / ${knob('orders')}), 4, '0'),
    (array['lens', 'mount', 'tripod'])[1 + n % 3], 5 + n % 91, '${renderInvoice()}'
  from generate_series(1, ${knob('orders')}) n`
