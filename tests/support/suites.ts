/** Assigns the Vitest files to the test commands. */

/** These files test each lab that `ORRERY_LABS` selects. */
const everyLab = ['structure', 'solution-types']
const labFilesBySuite: Readonly<Record<string, readonly string[]>> = {
  quick: [...everyLab, 'records', 'runs'],
  lab: [...everyLab, 'verify'],
  full: [...everyLab, 'records', 'runs', 'verify', 'sweep-parity'],
}

/** Only `npm run test:full` has time for these files, and for single tests with the tag `slow`. */
const slowFiles = [
  'tests/challenges/{bank,online-shop,ride-sharing,ticket-sale,url-shortener,video-processing}',
  'tests/challenges/command-line',
  'tests/compatibility/rebuilt-labs',
  'tests/determinism/{environments,stress}',
  'tests/integration/{challenge-designs,compare,crash-sweep,durability,lab-folder,long-runs}',
  'tests/integration/{postgres-install,postgres-server,queueing-theory,replay,shards,warm-up}',
  'tests/isolation/{simulation,sql-privileges,threads}',
  'tests/libraries/sql-sweeps',
  'tests/repository/package',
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
