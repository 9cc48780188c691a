/**
 * Builds some parts of `electron.vite.config.ts` and records their inputs:
 * `node build-bundle.mjs main|preload|renderer …`. `build.mjs` runs this program, because
 * electron-vite's own command always builds all three parts.
 */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { resolveConfig } from 'electron-vite'
import { build, mergeConfig } from 'vite'
import { startInputRecord } from './build-inputs.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const bundles = /** @type {('main' | 'preload' | 'renderer')[]} */ (process.argv.slice(2))
const { config, configFileDependencies } = await resolveConfig({ root }, 'build', 'production')

for (const bundle of bundles) {
  const options = /** @type {import('vite').InlineConfig} */ (config?.[bundle])
  const record = startInputRecord(root, bundle)
  // A plugin that reads files by itself lists them in `api.inputs`.
  const plugins = /** @type {(import('vite').Plugin | null)[]} */ (options.plugins ?? [])
  const pluginInputs = plugins.flatMap((plugin) => plugin?.api?.inputs ?? [])
  for (const file of [...configFileDependencies, ...pluginInputs]) {
    record.add(path.resolve(root, file))
  }
  await build(
    mergeConfig(options, {
      plugins: [record.createPlugin()],
      worker: { plugins: () => [record.createPlugin()] },
    }),
  )
  record.save()
}
