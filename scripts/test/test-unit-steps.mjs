/** Turns units of the test plan into the steps that run them. */
import { listPackagedAppSteps, packagedAppSpec } from './packaged-app-steps.mjs'
import { answersFile, designsFile, labFiles } from './test-plan.mjs'
import { createBrowserStep, createVitestStep } from './test-steps.mjs'

const suite = { ORRERY_SUITE: 'full' }

/**
 * One Vitest run takes the units of all kinds except specs, so that both workers stay busy.
 * @param {readonly import('./test-plan.mjs').TestUnit[]} units
 * @param {string} title
 */
export function listUnitSteps(units, title) {
  /** @param {import('./test-plan.mjs').UnitKind} kind */
  const list = (kind) => units.filter((unit) => unit.kind === kind).map(({ name }) => name)
  const environment = {
    ...suite,
    ORRERY_LABS: String(list('labs')),
    ORRERY_EXERCISES: String(list('answers')),
    ORRERY_DESIGNS: String(list('designs')),
  }
  const files = [
    ...list('files'),
    ...(environment.ORRERY_LABS ? labFiles : []),
    ...(environment.ORRERY_EXERCISES ? [answersFile] : []),
    ...(environment.ORRERY_DESIGNS ? [designsFile] : []),
  ]
  const specs = list('specs').filter((name) => name !== packagedAppSpec)
  return [
    ...(files.length > 0 ? [createVitestStep(title, files, environment)] : []),
    ...(specs.length > 0 ? [createBrowserStep(specs, suite, `${title} in the window`)] : []),
    ...(list('specs').includes(packagedAppSpec) ? listPackagedAppSteps(suite) : []),
  ]
}
