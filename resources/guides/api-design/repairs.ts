/** Draws each faulty endpoint as an exchange of messages, which changes with the chosen repair. */
import type { Shapes, WorksheetFigure } from '../../../app/content/guide/figure-types.ts'
import {
  actor,
  arrow,
  bold,
  box,
  centered,
  cross,
  getVerdictTone,
  line,
  rect,
  verdict,
} from '../shapes.ts'

interface Exchange {
  readonly client: string
  /** Requests and responses alternate. */
  readonly messages: readonly string[]
  readonly isFirstResponseLost?: boolean
  /** What happens between the two requests. */
  readonly pause?: string
  /** The screen or table that shows the effect, and whether each of its rows is right. */
  readonly panel: string
  readonly rows: readonly (readonly [label: string, isGood: boolean])[]
  readonly outcome: string
}

function drawExchange(exchange: Exchange, isChanged: boolean): Shapes {
  const { client, messages, isFirstResponseLost, pause, panel, rows, outcome } = exchange
  const step = Math.min(64, 216 / rows.length)
  return [
    [66, 484].map((x) => line([x, 40, x, 276], { isDashed: true, line: 1 })),
    actor([1, 6, 130, 34], client),
    box([419, 6, 130, 34], 'booking service', { tone: 'subject' }),
    centered(275, 28, isChanged ? 'With your change' : 'Before the repair', {
      isBold: true,
      tone: isChanged ? 'other' : 'context',
    }),
    messages.map((message, at) => {
      const y = 82 + at * 44 + (at > 1 ? 44 : 0)
      const isLost = at === 1 && isFirstResponseLost
      return [
        centered(275, y - 9, message, { isMono: true, isBold: at % 2 === 0 }),
        isLost
          ? [line([484, y, 150, y], { tone: 'failure', isDashed: true }), cross(142, y)]
          : arrow(at % 2 ? [484, y, 67, y] : [66, y, 483, y], {
              isDashed: at % 2 === 1,
              tone: isChanged ? 'other' : 'context',
            }),
      ]
    }),
    pause !== undefined && [rect([130, 147, 290, 26], { line: 0 }, 13), centered(275, 165, pause)],
    rect([600, 6, 218, 270], {}, 14),
    bold(616, 32, panel, { size: 14 }),
    rows.map(([label, isGood], at) =>
      box([616, 48 + at * step, 186, step - 7], label, { tone: getVerdictTone(isGood) }),
    ),
    verdict(
      0,
      306,
      rows.every(([, isGood]) => isGood),
      outcome,
    ),
  ]
}

const createRepair = (
  caption: string,
  play: (choice: string, option: string) => Exchange,
): WorksheetFigure => ({
  caption,
  height: 316,
  draw: ({ grade: { last } }) =>
    drawExchange(
      play(last?.item.id ?? '', last?.item.text.replaceAll('`', '') ?? ''),
      last !== undefined,
    ),
})

export const repairFigures: Readonly<Record<string, WorksheetFigure>> = {
  safe: createRepair('A mail scanner follows every link before the guest does.', (choice) => {
    const isSafe = choice === 'page'
    const request = `GET /bookings/81${isSafe ? '' : '/cancel'}${choice === 'token' ? '?token=f3a9' : ''}`
    const header = choice === 'cache' ? ', Cache-Control: no-store' : ''
    return {
      client: 'scanner, guest',
      messages: [
        request,
        isSafe ? '200 page with a button' : `200 canceled${header}`,
        request,
        isSafe ? '200 page with a button' : '404 Not Found',
      ],
      pause: 'The guest opens the link an hour later.',
      panel: 'Stored bookings',
      rows: [
        ['booking 80\nconfirmed', true],
        [`booking 81\n${isSafe ? 'confirmed' : 'canceled by the scanner'}`, isSafe],
      ],
      outcome: isSafe
        ? 'The booking remains until the guest presses the button.'
        : 'The scanner has canceled the booking.',
    }
  }),
  retry: createRepair(
    'The service must recognize a request that it has already handled.',
    (choice) => {
      const keys = { attempt: ['k1', 'k2'], booking: ['k1', 'k1'] }[choice] ?? []
      const ids = keys[0] && keys[0] === keys[1] ? [81, 81] : [81, 82]
      return {
        client: 'app',
        messages: ids.flatMap((id, at) => [
          `POST /bookings${keys[at] ? `, Idempotency-Key: ${keys[at]}` : ''}`,
          `201 /bookings/${id}${choice === 'server' ? `, key: k${at + 1}` : ''}`,
        ]),
        isFirstResponseLost: true,
        pause: 'The app times out and retries.',
        panel: 'Stored bookings',
        rows: [...new Set(ids)].map((id, at) => [`booking ${id}\nguest 7, May 4`, at === 0]),
        outcome: `The guest pays for ${ids[0] === ids[1] ? 'one booking' : 'two bookings'}.`,
      }
    },
  ),
  pages: createRepair('The collection changes between two pages.', (choice, option) => {
    const stored = [87, 86, 85, 84, 83, 82, 81]
    const first = stored.slice(1, 4)
    const before = Number(/before=(\d+)/.exec(option)?.[1])
    const second = (before ? stored.filter((id) => id < before) : stored.slice(3)).slice(0, 3)
    const shown = choice ? [...first, ...second] : first
    const rows = shown.map((id, at) => [`booking ${id}`, shown.indexOf(id) === at] as const)
    const outcome =
      choice === 'cursor' ? 'Each booking appears once.' : 'The second page overlaps the first.'
    return {
      client: 'app',
      messages: [
        'GET /bookings?limit=3',
        `200 [${first.join(', ')}]`,
        ...(choice ? [option, `200 [${second.join(', ')}]`] : ['?']),
      ],
      pause: 'Booking 87 arrives.',
      panel: 'The list in the app',
      rows: choice ? rows : [...rows, ['no further bookings', false]],
      outcome: choice ? outcome : 'The app cannot reach the older bookings yet.',
    }
  }),
  status: createRepair('The status code decides what the client does next.', (choice, option) => {
    const status = option || '200 OK'
    const pair = [
      'POST /bookings {"room": 12}',
      choice === 'empty' ? status : `${status}, "room taken"`,
    ]
    const [screen, outcome] = {
      unauthorized: ['Please sign in', 'The guest signs in and gets the same error.'],
      conflict: ['Choose another room', 'The app explains the problem and does not retry.'],
      unavailable: ['Trying again…', 'The retries fail too, and monitoring reports an outage.'],
    }[choice] ?? ['Your room is booked', 'The guest arrives without a booking.']
    return {
      client: 'app',
      messages: choice === 'unavailable' ? [...pair, ...pair] : pair,
      panel: 'What the guest sees',
      rows: [[screen!, choice === 'conflict']],
      outcome: outcome!,
    }
  }),
  compatible: createRepair('Old and new apps receive the same response.', (_, option) => {
    const body = option || '{"price": 9000}'
    const { price, priceCents = price } = JSON.parse(body)
    return {
      client: 'old app, new app',
      messages: ['GET /rooms/12', body, 'GET /rooms/12', body],
      pause: 'The new app asks for the same room.',
      panel: 'The displayed price',
      rows: [
        [`${price ? `$${price}` : 'no price'}\nold app`, price === 90],
        [`$${priceCents / 100}\nnew app`, true],
      ],
      outcome:
        price === 90
          ? 'Both apps show the right price.'
          : 'The old app does not show the price of $90.',
    }
  }),
}
