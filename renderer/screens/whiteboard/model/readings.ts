/** Assigns the measurements of a run to the boxes and arrows of a drawing. */
import type {
  DesignMeasurements,
  MeasuredPeriod,
} from '../../../../app/design/diagnosis/measurement-types.ts'
import type { Design } from './design.ts'
import { type Arrow, type Box, findBox, isSameBox } from './design-graph.ts'

type MeasuredMachine = MeasuredPeriod['machines'][number]

export type MachineReading = Partial<MeasuredMachine> &
  Pick<MeasuredMachine, 'name' | 'utilization' | 'backlog' | 'isDown'>

export interface Readings
  extends Pick<MeasuredPeriod, 'operations' | 'links' | 'routes'>,
    Partial<Pick<DesignMeasurements, 'tables' | 'exhausted' | 'failedShare' | 'retriedShare'>> {
  readonly machines: readonly MachineReading[]
}

export const sum = (values: readonly number[]): number =>
  values.reduce((total, value) => total + value, 0)

export const omitRates = (readings: Readings): Readings => ({
  ...readings,
  operations: [],
  links: [],
  routes: [],
})

export const readMachine = (readings: Readings | null, name: string): MachineReading | undefined =>
  readings?.machines.find((machine) => machine.name === name)

export const readBox = (design: Design, readings: Readings | null, box: Box): MachineReading[] =>
  readings?.machines.filter(({ name }) => isSameBox(box, findBox(design, name))) ?? []

/** Returns the calls per second that enter the hop with this index, or the step after the last. */
export const readRoute = (
  readings: Readings | null,
  route: string,
  index: number,
): number | undefined => readings?.routes.find(({ step }) => step === route)?.perSecond[index]

/** Returns the rate of an arrow after `hopCount` of its hops. */
export function readArrow(
  design: Design,
  readings: Readings | null,
  arrow: Arrow,
  hopCount: number,
): number | undefined {
  const { route, from, to, hops, firstIndex, isIdle } = arrow
  if (readings === null || isIdle) return undefined
  // Every read that enters a replica's hop reaches a replica.
  const passed = hops[hopCount - 1]?.hop.part === 'replica' ? hopCount - 1 : hopCount
  if (route) return readRoute(readings, route.id, firstIndex + passed)
  if (readings.links.length === 0) return undefined
  const links = readings.links.filter(
    (link) =>
      isSameBox(from, findBox(design, link.from)) && isSameBox(to, findBox(design, link.to)),
  )
  return sum(links.map(({ perSecond }) => perSecond))
}

export const isExhausted = (design: Design, readings: Readings | null, box: Box): boolean =>
  isSameBox(box, findBox(design, readings?.exhausted?.machine ?? ''))

/** Returns whether an arrow causes most of the load of the exhausted box at its end. */
export function causesOverload(
  design: Design,
  readings: Readings | null,
  { route, from, to }: Arrow,
): boolean {
  const exhausted = readings?.exhausted
  if (!exhausted || !isExhausted(design, readings, to)) return false
  return route
    ? route.id === exhausted.step
    : isSameBox(from, findBox(design, exhausted.from ?? ''))
}
