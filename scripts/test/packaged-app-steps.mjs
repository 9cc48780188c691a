/** The steps of `test:full` that build the packaged app and test it. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { getUnpackedProgram } from '../packaging/unpacked-app.mjs'
import { createBrowserStep, createProgramStep, root } from './test-steps.mjs'

export const packagedAppSpec = 'tests/e2e/packaged.spec.ts'

/** Returns the folder of the Electron distribution that the desktop tests use, if there is one. */
function findElectronDistribution() {
  const binary = process.env.ORRERY_ELECTRON
  // On macOS, the binary is in Electron.app/Contents/MacOS.
  const folder = binary
    ? path.resolve(binary, process.platform === 'darwin' ? '../../../..' : '..')
    : path.join(root, 'node_modules', 'electron', 'dist')
  return existsSync(path.join(folder, 'version')) ? folder : null
}

/** @param {import('./test-steps.mjs').Environment} environment */
export function listPackagedAppSteps(environment) {
  /** @param {string | undefined} program */
  const createTestStep = (program = '') =>
    createBrowserStep(
      [packagedAppSpec, '--output=test-results/packaged'],
      { ...environment, ORRERY_PACKAGED_APP: program },
      'tests of the packaged app',
    )
  if (process.env.ORRERY_PACKAGED_APP) return [createTestStep(process.env.ORRERY_PACKAGED_APP)]
  const electron = findElectronDistribution()
  if (electron === null) {
    const skip = createTestStep()
    const advice = 'Run `npx install-electron` or set ORRERY_ELECTRON.'
    return [
      /** @param {number} [log] */
      (log) => {
        process.stdout.write(`Without Electron, the packaged app's tests are skipped. ${advice}\n`)
        return skip(log)
      },
    ]
  }
  const args = ['--dir', '--no-verdicts', '--electron-dist', electron]
  // With this variable, the package gets only the runs that the checkout has already recorded.
  const ORRERY_COLD = environment.ORRERY_SUITE === 'thorough' ? '' : '1'
  return [
    createProgramStep('packaging', ['scripts/packaging/package.mjs', ...args], { ORRERY_COLD }),
    createTestStep(getUnpackedProgram()),
  ]
}
