/** Models one shop in four styles, and draws the effect of a change or a crash. */
import type { Shapes, ShapeTone } from '../../../app/content/guide/figure-types.ts'
import {
  arrow,
  bar,
  bold,
  box,
  centered,
  cross,
  cylinder,
  line,
  range,
  rect,
  text,
} from '../shapes.ts'

export const modules = ['Catalog', 'Orders', 'Payments', 'Shipping']
const features = ['Browse products', 'Place an order', 'View a charge', 'Track a parcel']
/** The number of modules in each program. */
export const programSizes: Readonly<Record<string, number>> = {
  Monolith: 4,
  SOA: 2,
  Microservices: 1,
  'Event-driven': 1,
}
export const middleware = 'Bus or broker'

export type Incident = readonly [style: string, event: string, target: string]

function listProgramModules([style, , target]: Incident): string[] {
  const getProgram = (name: string): number =>
    Math.floor(modules.indexOf(name) / programSizes[style]!)
  return modules.filter((name) => getProgram(name) === getProgram(target))
}

/** Returns the modules that a change restarts, or whose features a crash stops. */
export function listAffectedModules(incident: Incident): string[] {
  const [style, event, target] = incident
  const hit = listProgramModules(incident)
  if (event === 'Change') return hit
  if (target === middleware) return style === 'SOA' ? modules : []
  return modules.filter(
    (name) => hit.includes(name) || (name === 'Orders' && style !== 'Event-driven'),
  )
}

const getX = (index: number): number => 103 + index * 205

/** `predicted` holds lowercase module names. The effect is hidden unless `isRevealed` is set. */
export function drawShop(
  incident: Incident,
  predicted: readonly string[],
  isRevealed: boolean,
): Shapes {
  const [style, event, target] = incident
  const size = programSizes[style]!
  const isCrash = event === 'Crash'
  const tone: ShapeTone = isCrash ? 'failure' : 'cost'
  const affected = isRevealed ? listAffectedModules(incident) : []
  const hit = isRevealed ? listProgramModules(incident) : []
  return [
    range(4 / size).map((program) => {
      const [x, width] = [getX(program * size) - 84, size * 205 - 37]
      return [
        rect(
          [x, 112, width, 92],
          { tone: hit.includes(modules[program * size]!) ? tone : 'context', line: 1.8 },
          10,
        ),
        line([x + width / 2, 204, x + width / 2, 216]),
        cylinder([x + width / 2 - 22 - size * 12, 216, 44 + size * 24, 42], 'data'),
      ]
    }),
    modules.map((name, index) => {
      const x = getX(index)
      const isStopped = isCrash && affected.includes(name)
      const state =
        name === target
          ? isCrash
            ? '\ncrashes'
            : '\nchanges'
          : hit.includes(name)
            ? isCrash
              ? '\nstops too'
              : '\nrestarts too'
            : ''
      const featureTone = isRevealed && isCrash ? (isStopped ? 'failure' : 'subject') : 'context'
      return [
        box([x - 76, 6, 152, 34], features[index]!, { tone: featureTone }, 17),
        arrow([x, 40, x, 111], { tone: featureTone, isDashed: isStopped }),
        isStopped && cross(x + 14, 54),
        box([x - 68, 128, 136, 60], name + state, {
          tone: state ? tone : 'subject',
          fill: 'paper',
          line: name === target ? 2.5 : 1.3,
        }),
        predicted.includes(name.toLowerCase()) &&
          rect(
            isCrash ? [x - 81, 1, 162, 44] : [x - 74, 122, 148, 72],
            { tone: 'other', fill: 'none', line: 2 },
            isCrash ? 22 : 9,
          ),
      ]
    }),
    drawConnections(incident, isRevealed, target === middleware ? tone : 'context'),
    bold(
      19,
      326,
      isRevealed
        ? describeEffect(incident)
        : `${style}: The modules run in ${size === 4 ? 'one program' : `${4 / size} programs`}.`,
      { size: 15 },
    ),
    predicted.length > 0 &&
      text(801, 326, 'A violet outline marks your prediction.', { anchor: 'end', tone: 'other' }),
  ]
}

function drawConnections(
  [style, event, target]: Incident,
  isRevealed: boolean,
  tone: ShapeTone,
): Shapes {
  const isDown = (index: number): boolean =>
    isRevealed && event === 'Crash' && modules[index] === target
  if (style === 'SOA') return box([19, 66, 783, 28], 'Enterprise service bus', { tone })
  if (style === 'Event-driven') {
    return [
      box([19, 272, 783, 30], 'Message broker', { tone }),
      modules.map((_, index) => {
        const x = getX(index)
        return [
          index < 3 && arrow([x + 58, 204, x + 58, 271]),
          index > 0 && arrow([x - 58, 272, x - 58, 205], { isDashed: isDown(index) }),
          index > 0 &&
            isDown(index) && [
              range(3).map((at) => bar([x - 44 + at * 12, 279, 9, 16], 'subject', 'solid')),
              text(x - 4, 292, 'waiting'),
            ],
        ]
      }),
    ]
  }
  const top = style === 'Monolith' ? 118 : 88
  const calls = [
    [240, 158, 172, 158],
    [],
    [376, 158, 444, 158],
    [350, 128, 350, top, 676, top, 676, 128],
  ]
  return [
    calls.map(
      (points, index) =>
        points.length > 0 && arrow(points, { tone: isDown(index) ? 'failure' : 'context' }),
    ),
    centered(
      430,
      style === 'Monolith' ? 104 : 80,
      style === 'Monolith' ? 'function calls' : 'network calls',
    ),
  ]
}

function describeEffect(incident: Incident): string {
  const [style, event, target] = incident
  const count = listAffectedModules(incident).length
  if (target === middleware && /^M/.test(style))
    return `${style}: This design has no bus or broker.`
  if (event === 'Change') return `${style}: The change restarts ${count} of 4 modules.`
  if (target === middleware && style !== 'SOA')
    return `${style}: The features work if each service keeps its events in an outbox, but no order advances.`
  return `${style}: The crash stops ${count} of 4 features.`
}
