/** Assigns the Vitest files to the test commands. */

/** These files test each lab that `ORRERY_LABS` selects. */
const everyLab = ['structure', 'solution-types']
const labFilesBySuite: Readonly<Record<string, readonly string[]>> = {
  quick: [...everyLab, 'records', 'runs'],
  lab: [...everyLab, 'verify'],
  full: [...everyLab, 'records', 'runs', 'verify', 'sweep-parity'],
}

/** Only `npm run test:full` has time for these files. */
const slowFiles = [
  'tests/challenges/{bank,online-shop,ride-sharing,ticket-sale,url-shortener,video-processing}',
  'tests/determinism/stress',
  'tests/labs/{*-regressions,*-sweeps,alternative-solutions,mapreduce,startup-migrations}',
  'tests/servers/*',
].map((name) => `${name}.test.ts`)

const toPaths = (names: readonly string[]) => names.map((name) => `tests/labs/${name}.test.ts`)

/** Without a suite, as with `npx vitest`, every file is available except the one that records. */
export function listTestFiles(suite = 'none') {
  const allLabFiles = labFilesBySuite.full!
  const labNames = suite === 'none' ? allLabFiles.filter((name) => name !== 'verify') : allLabFiles
  return {
    labFiles: toPaths(labFilesBySuite[suite] ?? labNames),
    excludedFiles: [
      ...toPaths(allLabFiles),
      'tests/e2e/**',
      ...(suite === 'quick' ? slowFiles : []),
    ],
  }
}
