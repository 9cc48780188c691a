/** Follows every link and slider of every lesson, and checks which paragraphs read from its run. */

import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { findSliders, iterateLessonLinks } from '../../app/content/lesson/find-lesson-links.ts'
import {
  parseCardMarkdown,
  parseMarkdownBlocks,
} from '../../app/content/lesson/parse-markdown-blocks.ts'
import {
  formatResolvedRunReference,
  type ResolvedRunReference,
  resolveRunReference,
} from '../../app/content/lesson/resolve-run-reference.ts'
import type { LabContents } from '../../app/contract/api.ts'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import type { LabDescription } from '../../app/model/protocol/lab-description.ts'
import { LabRepository } from '../../main/labs/lab-repository.ts'
import { labStore } from '../../renderer/base/store/lab.ts'
import {
  createRunRequest,
  resetSettingsForLab,
  setKnob,
} from '../../renderer/base/store/run-settings.ts'
import { resolveLessonRun, setSliderValue } from '../../renderer/panes/lesson/lesson-sliders.ts'
import { getMatchingRun, isExactLessonRun } from '../../renderer/panes/lesson/match-lesson-run.ts'
import type { RunState } from '../../renderer/workspace/current-run/run-state.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { repositoryRoot } from '../support/source-files.ts'

const getPath = (name: string): string => path.join(repositoryRoot, name)
// A lab process describes only the labs that have changed since the last build.
const fork = createLabProcessForker(getPath('out/workers/lab.process.js'), 'cold')
const supervisor = createSupervisor({ fork, clock: systemClock })
const repository = new LabRepository(
  getPath('patterns'),
  getPath('out/test-descriptions.json'),
  (lab) => supervisor.describe(lab),
)
repository.loadPrebuiltDescriptions(getPath('out/main/descriptions.json'))
const { labs } = await repository.listLabs()
afterAll(() => supervisor.close())

/** Opens a lab, and returns the different runs of its lesson, its sliders, and its cards. */
async function openLesson(
  id: string,
): Promise<{ lab: LabDescription; runs: ResolvedRunReference[] }> {
  const loaded = labs.find((lab) => lab.id === id)!
  const lab = (await repository.description(loaded)).description!
  const contents = { summary: { id, description: lab }, note: loaded.note, cards: loaded.cards }
  labStore.set({ id, contents: contents as unknown as LabContents })
  resetSettingsForLab(lab, { lab: id })
  const blocks = parseMarkdownBlocks(loaded.note.markdown)
  const cards = loaded.cards
    .map(parseCardMarkdown)
    .flatMap(({ question, answer }) => [...question, ...answer])
  const references = [
    ...[...iterateLessonLinks([...blocks, ...cards])].map((link) =>
      link.kind === 'number' ? link.run : link.at.run,
    ),
    ...blocks.map((block) => (block.kind === 'live' ? block.at.run : null)),
  ]
  const runs = references.flatMap((run) =>
    run ? [resolveRunReference(run, lab) as ResolvedRunReference] : [],
  )
  for (const { run, source } of findSliders(blocks)) {
    const { min, max } = lab.knobs.find((knob) => knob.id === source)!
    for (const value of [min!, max!]) {
      setSliderValue(run!.sliderParagraph!, source, value)
      runs.push(resolveLessonRun(run, lab)!)
    }
  }
  return {
    lab,
    runs: [...new Map(runs.map((run) => [formatResolvedRunReference(run), run])).values()],
  }
}

function resolveKnobs(run: ResolvedRunReference, lab: LabDescription): Record<string, unknown> {
  const { knobs } = lab.scenarios.find(({ id }) => id === run.scenario)!
  return Object.fromEntries(
    lab.knobs.map(({ id, default: value }) => [id, run.knobs[id] ?? knobs[id] ?? value]),
  )
}

/** Returns the state after a run, with the only part of its result that the decision reads. */
function finishRun(run: ResolvedRunReference, lab: LabDescription): RunState {
  const spec = createRunRequest(lab.id, run.variant, {
    ...run,
    faults: [],
    withoutScenarioFaults: false,
  })
  return {
    phase: 'done',
    run: 1,
    spec,
    result: { knobs: resolveKnobs(run, lab) },
  } as unknown as RunState
}

test.each(labs.map(({ id }) => id))(
  '%s: no link or slider changes the run of another paragraph',
  async (id) => {
    const { lab, runs } = await openLesson(id)
    const identify = (run: ResolvedRunReference): string =>
      JSON.stringify({ ...run, knobs: resolveKnobs(run, lab) })
    const problems = runs.flatMap((followed) => {
      const state = finishRun(followed, lab)
      return runs.flatMap((other) => {
        const shown = getMatchingRun(state, other, id)
        const actual =
          shown === null
            ? 'its own run'
            : isExactLessonRun(shown, other)
              ? 'this run'
              : 'a variation'
        const expected = identify(followed) === identify(other) ? 'this run' : 'its own run'
        const [link, paragraph] = [followed, other].map(formatResolvedRunReference)
        return actual === expected
          ? []
          : [`After (${link}), the text for (${paragraph}) shows ${actual}.`]
      })
    })
    expect(runs).not.toEqual([])
    expect(problems).toEqual([])
  },
)

test('only the values that the learner chooses change a paragraph', async () => {
  const { lab, runs } = await openLesson('rate-limiting')
  const counter = runs.find(({ knobs }) => knobs.algorithm === 'counter')!
  const bucket = { ...counter, knobs: {} }
  const { id } = lab.knobs.find(({ id, options }) => options === null && !(id in counter.knobs))!
  const isShownFor = (
    target: ResolvedRunReference,
    knobs: ResolvedRunReference['knobs'],
  ): boolean => getMatchingRun(finishRun({ ...bucket, knobs }, lab), target, lab.id) !== null

  setKnob(id, 123)
  expect(isShownFor(bucket, { [id]: 123 })).toBe(true)
  // The learner changes one parameter of the run that a link started.
  expect(isShownFor(counter, { ...counter.knobs, [id]: 123 })).toBe(true)
  expect(isShownFor(bucket, { ...counter.knobs, [id]: 123 })).toBe(false)
  setKnob('algorithm', 'counter')
  expect(isShownFor(bucket, { algorithm: 'counter' })).toBe(true)
})
