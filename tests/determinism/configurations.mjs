/**
 * A configuration that must not affect the fingerprint of a run.
 * @typedef {object} Configuration
 * @property {string} name
 * @property {boolean} [isSlow] Whether only `npm run test:deep` uses this configuration.
 * @property {import('./fingerprints.ts').FingerprintRequest} request
 * @property {import('./program.mjs').LaunchOptions} launchOptions
 */

/**
 * Time zones and locales. `npm run test:full` repeats a sample of the scenarios in one of them.
 * @type {readonly [Configuration, Configuration]}
 */
export const localeConfigurations = [
  {
    name: 'Kolkata time zone, Turkish locale',
    request: {},
    launchOptions: { env: { TZ: 'Asia/Kolkata', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' } },
  },
  {
    name: 'Newfoundland time zone, Arabic locale',
    request: {},
    launchOptions: { env: { TZ: 'America/St_Johns', LANG: 'ar_EG.UTF-8', LC_ALL: '' } },
  },
]

/**
 * Garbage collector and compiler settings.
 * @type {readonly Configuration[]}
 */
export const runtimeConfigurations = [
  {
    name: 'frequent and forced garbage collection (labs without a database)',
    request: { collecting: true, withoutDatabases: true },
    launchOptions: { flags: ['--expose-gc', '--gc-interval=5000', '--max-semi-space-size=1'] },
  },
  {
    name: 'forced garbage collection between slices, with a small young generation',
    isSlow: true,
    request: { collecting: true },
    launchOptions: { flags: ['--expose-gc', '--max-semi-space-size=1', '--min-semi-space-size=1'] },
  },
  {
    name: 'garbage collection every 20,000 allocations',
    isSlow: true,
    request: {},
    launchOptions: { flags: ['--gc-interval=20000'] },
  },
  {
    name: 'interpreted JavaScript',
    isSlow: true,
    request: {},
    launchOptions: { flags: ['--no-opt', '--no-sparkplug'] },
  },
  {
    name: 'different hash and random seeds',
    isSlow: true,
    request: {},
    launchOptions: { flags: ['--hash-seed=7', '--random-seed=9'] },
  },
]
