/** Tests the checklist of an exercise and the report that is derived from a real verdict. */

import { expect, test } from 'vitest'
import { createExerciseReport } from '../../app/simulation/judging/exercise/exercise-report.ts'
import { getExerciseTask } from '../../app/simulation/judging/exercise/exercise-task.ts'
import { chargeLater, chargeOrder, createPaymentLab, createShop } from '../fixtures/payment-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

async function report(body: string, fields = '') {
  const lab = createPaymentLab(fields)
  const { lab: description, error } = await supervisor.describe(lab)
  if (description === null) throw new Error(error!.message)
  const code = { 'shop.ts': createShop(body) }
  const { verdict } = await supervisor.grade({ lab, exercise: 'charge', code, explain: true }).done
  const result = createExerciseReport(description, description.exercises[0]!, verdict)
  const states = result.checklist.map(({ state, hasHeldSoFar }) => (hasHeldSoFar ? 'held' : state))
  return { ...result, verdict, states }
}

const checklist = `checklist: [
  { text: 'Small orders are charged.', trials: ['main'] },
  { text: 'Large orders are charged.', trials: ['scenarios'] },
  { text: 'This holds after a crash.' },
], targets: [{ title: 'Requests', atLeast: 1, measure: (run) => run.requests().length }]`

test.each([
  ['', ['failed', 'untested', 'untested']],
  [`if (order.amount <= 100) ${chargeOrder}`, ['held', 'failed', 'untested']],
  [chargeLater, ['held', 'held', 'failed']],
  [chargeOrder, ['met', 'met', 'met']],
])('marks only what was tested for the answer "%s"', async (body, expected) => {
  expect((await report(body, checklist)).states).toEqual(expected)
})

test('reports the fault and the line of a failure, but no measurement of a passing run', async () => {
  const { failure, targets, verdict } = await report(chargeLater, checklist)
  expect(failure).toMatchObject({
    requirement: '“Large orders are charged” holds after a crash.',
    observed: 'A confirmed order was not charged.',
    injected: { faults: [{ fault: { kind: 'crash', target: 'shop' }, count: 1 }] },
    location: { file: 'shop.ts' },
  })
  expect(verdict.measured).toHaveLength(1)
  expect(targets).toMatchObject([{ value: null, state: 'untested' }])
})

test('groups faults on one link, and omits those that came later or never', async () => {
  const drop = (nth: number) => ({ kind: 'drop', from: 'shop', to: 'bank', nth })
  const twice =
    "const send = () => call('bank', 'charge', { ...order, key: order.id }, { timeoutMs: 5 })"
  const faults = [drop(1), drop(2), drop(8), drop(9_999)]
  const { failure } = await report(
    `${twice}\nawait Promise.allSettled([send(), send()])`,
    `level: 'warm-up', trials: [{ faults: ${JSON.stringify(faults)} }]`,
  )
  expect(failure?.injected?.faults).toEqual([{ fault: drop(1), count: 2 }])
})

test.each([
  ["'b'", ['untested', 'failed', 'untested']],
  ["['b', 'c']", ['untested', 'failed', 'failed']],
  ["'of-another-exercise'", ['failed', 'untested', 'untested']],
  ['undefined', ['failed', 'untested', 'untested']],
])('attributes a failure to the requirement %s', async (requirement, expected) => {
  const fields = `checklist: [{ text: 'A.' }, { id: 'b', text: 'B.' }, { id: 'c', text: 'C.' }],
    check: always('it fails', () => ({ because: 'C.', requirement: ${requirement} }))`
  expect((await report('', fields)).states).toEqual(expected)
})

test('opens a stored lab with `told`, and joins the items that only it distinguished', async () => {
  const stored = `checklist: [
    { text: 'A.' },
    { text: 'B.', told: ['not charged'] },
    { text: 'C.', trials: ['crash'], told: ['twice'] },
  ], constraints: ['D.', { text: 'E.', told: ['late'] }]`
  const { checklist, constraints } = await report('', stored)
  expect([...checklist, ...constraints].map(({ text, state }) => [text, state])).toEqual([
    ['A. B. E.', 'failed'],
    ['C.', 'untested'],
    ['D.', 'untested'],
  ])
})

test('opens a stored warm-up with a long constraint that has `told`', async () => {
  const stored = `level: 'warm-up', checklist: [{ text: 'A.' }],
    constraints: [{ text: '${'word '.repeat(50)}', told: ['late'] }]`
  expect((await report('', stored)).states).toEqual(['failed'])
})

test('attributes a failure to a constraint, or else to its check', async () => {
  const twoItems = `checklist: [{ text: 'A.' }, { id: 'b', text: 'B.' }]`
  const refuse = "throw new Error('busy')"
  expect(await report(refuse, twoItems)).toMatchObject({
    states: ['untested', 'untested'],
    failure: {
      requirement: 'No more requests fail than with the reference solution.',
      isListed: false,
    },
  })
  const listed = `${twoItems}, constraints: ['C.', { text: 'D.', checks: ['failed-requests'] }]`
  const { constraints, states } = await report(refuse, listed)
  expect([states.length, constraints[1]!.state]).toEqual([2, 'failed'])
})

test('no requirement holds if its operation has no handler', async () => {
  const lab = createPaymentLab("skip: { failedRequests: 'The shop may refuse orders.' }")
  const grade = async (shop: string) =>
    (await supervisor.grade({ lab, exercise: 'charge', code: { 'shop.ts': shop } }).done).verdict
  const { failed, trials } = await grade(createShop(chargeOrder).replace("'buy'", "'purchase'"))
  expect(failed!.because).toMatch(/^The operation buy never ran: shop has no handler 'buy'/)
  expect(trials!.map(({ state }) => state)).not.toContain('passed')
  expect((await grade(createShop("throw new Error('refused')"))).solved).toBe(true)
})

test.each([
  ['order.card.id', /^TypeError: Cannot read/],
  [`try { order.card.id; ${chargeOrder} } catch (error) {}`, /^TypeError.*caught/],
  ['try { await (async () => order.charge())() } catch {}', /not a function.*caught/],
  ['try { missing() } catch (error) { console.error(error) }', /^ReferenceError.*caught/],
])('reports the exception in "%s"', async (body, message) => {
  const { failure } = await report(body)
  expect(failure?.exception).toMatchObject({
    file: 'shop.ts',
    line: 4,
    message: expect.stringMatching(message),
  })
})

test('does not report an expected error that the code catches', async () => {
  const { failure } = await report("try { await sleep(1); JSON.parse('') } catch (error) {}")
  expect(failure?.exception).toBeNull()
})

test('derives a checklist, and grades a warm-up in one run', async () => {
  expect((await report(chargeLater)).states).toEqual(['held', 'failed', 'held'])
  const { states, verdict } = await report(chargeLater, "level: 'warm-up'")
  expect([states, verdict.runs]).toEqual([['met'], 1])
})

test.each([
  ["level: 'easy'", /unknown level 'easy'/],
  [`level: 'warm-up', task: '${'word '.repeat(51)}'`, /at most 50 words, but they have 51/],
  ["hidesLocation: 'yes'", /invalid hidesLocation/],
  ["question: 'Why?'", /has a question but no answer/],
  ["alias: 'Not an ID'", /invalid alias/],
  ["constraints: 'Be fast.'", /invalid constraints/],
  ["checklist: ['A.']", /requirement without text/],
  ["checklist: [{ text: 'A.', check: 'x' }]", /"A\.", which has the unknown key 'check'/],
  ["checklist: [{ text: 'A.', checks: ['x'] }]", /names the check 'x'.*failed-requests/],
  ["checklist: [{ text: 'A.', trials: ['x'] }]", /unknown trial 'x'. Available trials: main, /],
  ["checklist: [{ id: 'Not an ID', text: 'A.' }]", /has the invalid id 'Not an ID'/],
  ["checklist: [{ text: 'A.' }, { text: 'B.' }]", /a failure would mark both/],
])('rejects an exercise with %s', async (fields, message) => {
  expect((await supervisor.describe(createPaymentLab(fields))).error?.message).toMatch(message)
})

test.each([
  ['Fix `a.ts`. Why is 0.5 s enough?', 'Fix `a.ts`.', 'Why is 0.5 s enough?'],
  ['Do this:\n\n- One. Two.\n\nWhy? How?', 'Do this:\n\n- One. Two.', 'Why? How?'],
  ['Fix it.', 'Fix it.', ''],
  ['What is wrong?', 'What is wrong?', ''],
])('splits the closing question from %j', (task, goal, question) => {
  const exercise = {
    id: 'a',
    title: 'A',
    task,
    hint: '',
    scenario: 's',
    variant: 'pattern',
    editable: [],
  }
  expect(getExerciseTask(exercise, { checks: [] })).toMatchObject({ goal, question })
})
