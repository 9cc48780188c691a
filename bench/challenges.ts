/** Measures the preview and the submission of designs for the URL shortener. */
import type { Page } from '@playwright/test'
import type { ApiTransport } from '../app/contract/client.ts'
import { getReferenceDesign } from '../app/design/whiteboard/kit-library.ts'
import { readChallenges } from '../workers/read-challenges.ts'
import { launchOnStartPage, withDesktopApp } from './desktop-app.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

const challenge = 'url-shortener'

/** Returns the time until the result arrives, which must match `expected`. */
function timeCall(page: Page, method: string, params: object, expected: RegExp): Promise<number> {
  return page.evaluate(
    async ({ method, params, expected }) => {
      const { orrery } = window as unknown as { orrery: ApiTransport }
      const done = new Promise((resolve) => {
        orrery.receive((event, payload) => event === 'done' && resolve(payload))
      })
      const startMs = performance.now()
      const response = await orrery.call(method as 'about', params)
      const isRun = method === 'startRun' && !('failure' in response)
      const result = isRun ? ((await done) as { result: unknown }).result : response
      const elapsedMs = performance.now() - startMs
      const text = JSON.stringify(result)
      if (!expected.test(text)) throw new Error(`${method} returned ${text.slice(0, 2_000)}`)
      return elapsedMs
    },
    { method, params, expected },
  )
}

async function measureInApp(page: Page): Promise<Sample> {
  const definition = readChallenges('patterns').find(({ id }) => id === challenge)!
  const code = getReferenceDesign(definition, 3)
  const redirects = 'lib/redirects.ts'
  const primaryOnly = {
    ...code,
    'system.ts': code['system.ts']!.replace(/, readReplicas: \[.*?\]/, ''),
    [redirects]: "export { findUrl as resolveLink } from './links.ts'",
  }
  const submit = (stage: number, files: object, expected: RegExp) =>
    timeCall(page, 'submitDesign', { challenge, stage, code: files }, expected)
  // A learner reaches stage 3 with processes that have already judged a design.
  await submit(2, getReferenceDesign(definition, 2), /"passed":true/)
  const overload = await submit(3, primaryOnly, /"overload":/)
  const pass = await submit(3, code, /"passed":true/)
  // In a build without a whiteboard, a practice run of the peak takes the place of the preview.
  const board = definition.library[`${challenge}/whiteboard/stage-3.json`]
  const practice = { scenario: 'peak', seed: 1, knobs: {}, faults: [], history: true }
  const [method, params] = board
    ? ['previewDesign', { challenge, stage: 3, board: JSON.parse(board) }]
    : ['startRun', { lab: `challenge-${challenge}`, variant: 'pattern', code, ...practice }]
  const preview = await timeCall(page, method, params, /"error":null/)
  // The app remembers the result of an identical preview.
  const repeated: number[] = []
  for (const load of board ? [0.99, 0.98, 0.97] : [])
    repeated.push(await timeCall(page, method, { ...params, load }, /"error":null/))
  const sample = { preview, 'submit-overload': overload, 'submit-pass': pass }
  return board ? { ...sample, 'preview-again': median(repeated) } : sample
}

export function measure(): Promise<Sample> {
  return withDesktopApp(async (app) => measureInApp((await launchOnStartPage(app)).page))
}
