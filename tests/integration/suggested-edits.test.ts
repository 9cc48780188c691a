import { expect, test } from 'vitest'
import { findCorrespondingRow } from '../../app/analysis/compare/corresponding-row.ts'
import { resolveEventLink } from '../../app/content/lesson/resolve-event-link.ts'
import {
  listSuggestedRuns,
  verifySuggestedEdits,
} from '../../app/content/lesson/suggested-edits.ts'
import { withLabSession } from '../labs/verification/lab-session.ts'

const at = 'at="@steady-traffic/pattern/end"'
const hit = 'Try it.\n- return cached.quote'

test.each([
  [at, hit, /^pricing-load: failed; .*shop.misses count: \d+ → \d+/],
  [at, `${hit}\n+ return (cached.quote)`, /changes no check and no total/],
  [at, `${hit}\n+ return )`, /does not run: shop.ts, line \d+/],
  [at, `${hit}\n+ return missing`, /ReferenceError/],
  [at, 'Try it.\n- absent()', /occurs 0 times/],
  [at, '- return cached.quote', /needs a sentence/],
  ['', hit, /needs the run/],
  ['at="@steady-traffic/naive"', hit, /naive does not use services\/shop.ts/],
  [`${at} show="Nothing"`, hit, /Unknown pane/],
])('verifies the edit %s %j', (settings, body, expected) =>
  withLabSession('_template', async ({ lab, description, runner }) => {
    const note = `~~~ts file="services/shop.ts" from="handle("\n~~~\n\n~~~edit ${settings}\n${body}\n~~~\n`
    const [result] = await verifySuggestedEdits(
      { ...lab.files, 'note.md': note },
      description,
      runner,
    )
    expect(result!.problem ?? result!.found).toMatch(expected)
  }),
)

test('finds the same response after an edit has moved it', () =>
  withLabSession('two-phase-commit', async ({ lab, description, runner }) => {
    const { run, code, suggestion } = listSuggestedRuns(lab.files, description)[0]!
    const original = await runner({ ...run, scenario: 'two-transfers' })
    const edited = await runner({ ...run, scenario: 'two-transfers', code })
    const link = { ...suggestion.at, selector: 'answer:transfer' }
    const [before, after] = [original, edited].map((one) =>
      Number(resolveEventLink(link, description, one)),
    )
    expect(after).toBeLessThan(before!)
    expect(findCorrespondingRow(original.trace, before!, edited.trace)).toBe(after)
  }))
