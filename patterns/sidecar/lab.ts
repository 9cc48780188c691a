import { burst, type Chance, constant, crash, type Knobs, type Load, lab, scenario } from 'orrery'

const digits = (chance: Chance, length: number): string =>
  Array.from({ length }, () => chance.integer(0, 9)).join('')

const cardNumber = (chance: Chance, separator: string = chance.pick([' ', '-', ''])): string =>
  Array.from({ length: 4 }, () => digits(chance, 4)).join(separator)

/** Returns numbers that resemble card numbers but have other group sizes or separators. */
function similarNumbers(chance: Chance): string {
  const formats = [
    '########-########',
    '#### ####-#### ####',
    '####.####.####.####',
    '## ## #### #### ####',
    '##### #### #### ####',
    '####-####-####-#####',
    '#####-####-####-####',
    '#### #### #### #####',
    '####-#### ####-####',
    '####-####-#### ####',
    '#### #### ########',
    '#### ###### #####',
    ...['  ', '--', ' - ', '/', '_', ','].map((separator) => Array(4).fill('####').join(separator)),
  ]
  return formats.join(' and ').replace(/#/g, () => digits(chance, 1))
}

/** Returns card numbers with punctuation or short numbers directly next to them. */
function cardsInContext(chance: Chance): string {
  const contexts = ['card-@-old', 'item # @ ##/##', '#-@-#', 'card_@_old', '#.@.##', '*@*', '+@']
  return contexts
    .join(' and ')
    .replace(/[#@]/g, (symbol) => (symbol === '#' ? digits(chance, 1) : cardNumber(chance)))
}

/** Returns card numbers that another separator joins to a four-digit group or another card. */
function cardsNextToGroups(chance: Chance): string {
  const pairs = [
    { inside: '-', outside: ' ' },
    { inside: ' ', outside: '-' },
    { inside: '', outside: chance.pick([' ', '-']) },
  ]
  return pairs
    .map(({ inside, outside }) => {
      const cards = [cardNumber(chance, inside), cardNumber(chance, inside)]
      return [digits(chance, 4), ...cards, digits(chance, 4)].join(outside)
    })
    .join(' and ')
}

/** Returns one card number twice, between longer numbers that contain the same digits. */
function repeatedCard(chance: Chance): string {
  const card = cardNumber(chance)
  return [card + digits(chance, 1), card, card, digits(chance, 1) + card].join(' and ')
}

/** Returns an order ID. Clients choose the IDs, and some of them include a card number. */
const orderId = (n: number, chance: Chance): string =>
  n % 7 === 0 ? `o-${n}/${cardNumber(chance)}` : `o-${n}`

/** Returns a customer's note. Some notes contain card numbers, and some contain other numbers. */
function customerNote(n: number, chance: Chance): string {
  const notes = [
    () => '',
    () => `Use ${cardNumber(chance)} or ${cardNumber(chance)}, or else ${cardNumber(chance)}`,
    () => `Parcels ${digits(chance, 17)} and ${digits(chance, chance.integer(18, 24))}`,
    () => `Refund to visa${cardNumber(chance)}please`,
    () => `Call ${digits(chance, 4)} ${digits(chance, 4)} ${digits(chance, 4)} before 2026-02-01`,
    () => `Invoice ${digits(chance, chance.integer(12, 15))}`,
    () => `Cards ${cardNumber(chance)},${cardNumber(chance)}/${cardNumber(chance)}`,
    () => `Compare ${repeatedCard(chance)}`,
    () => `References ${similarNumbers(chance)}`,
    () => `Try ${cardsInContext(chance)} and ${cardsNextToGroups(chance)}`,
  ]
  return notes[n % notes.length]!()
}

/** Creates a load of orders, each of which writes two log lines. */
function orders(knobs: Knobs, chance: Chance, startMs: number, untilMs: number): Load {
  const firstId = startMs * 100 + chance.integer(0, 50)
  return constant({
    from: 'shoppers',
    to: 'checkout',
    method: 'order',
    rate: knobs.rate,
    startMs: startMs + chance.integer(0, 100),
    untilMs,
    payload: (n, chance) => ({
      id: orderId(firstId + n, chance),
      quantity: chance.integer(1, 5),
      card: cardNumber(chance),
      note: customerNote(firstId + n, chance),
    }),
  })
}

// Every run leaves time for the shipper to catch up after the last order.
const endMs = (knobs: Knobs): number => 3_600 + 2 * knobs.pauseMs

export default lab({
  services: {
    checkout: { database: 'pod', cpuMs: { order: 5 } },
    shipper: { database: 'pod', restartAfterMs: 100 },
    collector: { database: true, restartAfterMs: 300 },
    kubelet: { restartAfterMs: 100 },
  },
  // The database `pod` represents local files, so its operations are cheap.
  database: { linkMs: 0, statementMs: 0.02, commitMs: 0 },
  links: [
    { from: 'shoppers', to: 'checkout', latencyMs: [5, 12] },
    { from: 'checkout', to: 'collector', latencyMs: [3, 10] },
    { from: 'shipper', to: 'collector', latencyMs: [3, 10] },
  ],
  knobs: {
    pauseMs: {
      about: 'Polling interval of the log shipper',
      unit: 'ms',
      min: 50,
      max: 1_000,
      step: 50,
      default: 500,
    },
    graceMs: {
      about: 'Time for the sidecar after checkout stops',
      unit: 'ms',
      min: 0,
      max: 1_500,
      step: 50,
      default: 1_000,
    },
    rate: { about: 'Order rate', unit: '1/s', min: 6, max: 60, default: 8 },
  },
  scenarios: {
    killed: scenario({
      title: 'Checkout crash',
      about:
        'Checkout is killed after about 1.9 s and does not restart during the run. Compare the lines on the shared volume with the lines in the collector.',
      endMs,
      load: (knobs, chance) => [orders(knobs, chance, 100, 2_200)],
      faults: (_knobs, chance) => [crash('checkout').at(chance.integer(1_900, 1_980))],
      variant: 'naive',
    }),
    'pod-deleted': scenario({
      title: 'Pod deletion',
      about:
        'At 1.8 s, a deployment deletes the pod with both of its processes and its volume. Watch the order in which the processes stop, and count the lines that are lost.',
      endMs,
      load: (knobs, chance) => [
        orders(knobs, chance, 100, 1_770),
        burst({
          from: 'deployment',
          to: 'kubelet',
          method: 'deletePod',
          size: 1,
          count: 1,
          startMs: 1_800,
        }),
      ],
      variant: 'stop-together',
    }),
    'shipper-dies': scenario({
      title: 'Sidecar crashes',
      about:
        'The shipper crashes just before it sends one batch and just after it sends a later one. It restarts 100 ms after each crash. Look for lost and repeated batches.',
      endMs,
      load: (knobs, chance) => [orders(knobs, chance, 100, 2_200)],
      faults: (_knobs, chance) => [
        crash('shipper').before('call:append', chance.integer(1, 2)),
        crash('shipper').after('call:append', chance.integer(3, 4)),
      ],
      variant: 'position-first',
    }),
    without: scenario({
      title: 'No faults',
      about:
        'Orders arrive in two groups with an idle period between them. Compare the variant unread, which has no sidecar, with the variant pattern.',
      endMs,
      load: (knobs, chance) => [
        orders(knobs, chance, 100, 600),
        orders({ rate: 8 }, chance, chance.integer(1_800, 2_100), 2_400),
      ],
      variant: 'unread',
    }),
  },
  charts: [
    {
      title: 'Last line written and collected',
      unit: 'position',
      series: ['checkout.written', 'collector.collected'],
    },
    { title: 'Delivery delay', unit: 'ms', series: ['collector.delay'] },
  ],
  untoleratedFaults: [
    {
      kind: 'crash',
      target: 'database/pod',
      checks: ['confirmed-orders-are-logged'],
      reason:
        'The sidecar can ship only what is on the shared volume. If a write to the volume fails, checkout drops the line so that the order still succeeds.',
    },
  ],
})
