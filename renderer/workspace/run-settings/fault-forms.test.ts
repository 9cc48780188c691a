import { expect, test } from 'vitest'
import { faultSchema } from '../../../app/model/protocol/input-schemas.ts'
import { formatFaultDescription } from './fault-descriptions.ts'
import {
  faultForms,
  fillFaultForm,
  findFaultFormProblem,
  getFaultFieldChoices,
  getFormForFault,
  listApplicableForms,
} from './fault-forms.ts'
import type { FaultTargetNames } from './fault-targets.ts'

const targets: FaultTargetNames = {
  instances: ['order#1'],
  services: ['order'],
  loads: [],
  databases: ['database/order'],
  topics: ['created'],
  links: [['order#1', 'broker']],
  crashPoints: new Map([['order#1', ['commit']]]),
}

const getInitialValues = (form: (typeof faultForms)[number]) => fillFaultForm(form, {}, targets)

test('offers only the faults that have a target, starting with a crash at a time', () => {
  const bare = { ...targets, databases: [], topics: [], links: [], crashPoints: new Map() }
  expect(
    listApplicableForms(bare)
      .map(({ id }) => id)
      .join(' '),
  ).toBe('crash-at crash-event pause slow hold skew partition restart start stop')
  expect(listApplicableForms(targets)).toHaveLength(faultForms.length)
  expect(getFaultFieldChoices('stoppable', targets, {})).toEqual(['order#1', 'broker'])
  expect(getFaultFieldChoices('crashable', bare, {})).toEqual(['order#1'])
  expect(getFaultFieldChoices('crashable', targets, {})).toEqual([
    'order#1',
    'database/order',
    'broker',
  ])
  expect(getFaultFieldChoices('process', targets, {})).not.toContain('broker')
})

test('explains values that cannot produce the fault that was entered', () => {
  expect(findFaultFormProblem({ fromMs: 900, untilMs: 900 }, 5_000)).toMatch(/later than its start/)
  expect(findFaultFormProblem({ atMs: 6_000 }, 5_000)).toMatch(/before the run ends/)
  expect(findFaultFormProblem({ nth: 1.5 }, 5_000)).toMatch(/whole numbers/)
  expect(findFaultFormProblem({ factor: 0 }, 5_000)).toMatch(/greater than 0/)
  for (const form of faultForms)
    expect(findFaultFormProblem(getInitialValues(form), 5_000)).toBeNull()
})

test("builds a fault that passes the contract's schema from every form", () => {
  for (const form of faultForms) {
    const checked = faultSchema.safeParse(form.build(getInitialValues(form)))
    expect([form.id, checked.error?.issues ?? []]).toEqual([form.id, []])
  }
})

test('clamps an interval to end after its start and a count to at least one', () => {
  const form = (id: string) => faultForms.find((candidate) => candidate.id === id)!
  expect(form('pause').build({ target: 'a', fromMs: 900, untilMs: 100 })).toMatchObject({
    fromMs: 900,
    untilMs: 901,
  })
  expect(form('drop').build({ from: 'a', to: 'b', nth: 0 })).toMatchObject({ nth: 1 })
})

test('formats every kind of fault as text', () => {
  expect(
    faultForms.map((form) => formatFaultDescription(form.build(getInitialValues(form)))),
  ).toMatchInlineSnapshot(`
    [
      "order#1 crashes before its 1st commit and restarts after 300 ms",
      "order#1 crashes at 1 s and restarts after 300 ms",
      "database/order crashes at 1 s and loses its disk and restarts after 300 ms",
      "order#1 crashes right after event 1 and restarts after 300 ms",
      "order#1 crashes before its 1st call and restarts after 300 ms",
      "order#1 is paused from 1 s to 2 s",
      "order#1 takes 5 times as long from 1 s to 2 s",
      "the clock of order#1 steps back by 1 s at 1 s",
      "order#1 is cut off from all other nodes from 1 s to 2 s",
      "the 1st message from order#1 to broker is lost",
      "the 1st message from order#1 to broker is duplicated",
      "the 1st message from order#1 to broker is delayed by 500 ms",
      "the 1st message from order#1 to broker is delivered despite other faults",
      "the 1st message to order#1 is overtaken by the next one",
      "transactions overlap in database/order",
      "the result of event 1 is held for 100 ms",
      "another order starts at 1 s",
      "order#1 shuts down at 1 s",
      "order#1 restarts at 1 s",
    ]
  `)
  const nth = (call: number) =>
    formatFaultDescription({ kind: 'crash', target: 'a', when: { side: 'after', call } })
  expect([2, 3, 11, 12, 21, 113].map(nth).join()).toBe(
    [2, 3, 11, 12, 21, 113]
      .map((n) => `a crashes after its ${n}${{ 2: 'nd', 3: 'rd', 21: 'st' }[n] ?? 'th'} call`)
      .join(),
  )
})

test('round-trips every fault through the form that created it', () => {
  for (const form of faultForms) {
    const fault = form.build(getInitialValues(form))
    const edited = getFormForFault(fault)
    expect([form.id, edited.form.id]).toEqual([form.id, form.id])
    expect(edited.form.build(edited.values)).toEqual(fault)
  }
  const bare = { kind: 'crash', target: 'a', when: { atMs: 5 } } as const
  const { form, values } = getFormForFault(bare)
  expect(form.build(values)).toEqual(bare)
})
