/** Verifies that each global and export of Node.js exists in a service or is refused by name. */

import { execFileSync } from 'node:child_process'
import { isBuiltin } from 'node:module'
import { expect, test } from 'vitest'
import { builtinModules, findBuiltinModule } from '../../app/model/protocol/builtin-modules.ts'
import { supportPackages } from '../../app/model/sdk/libraries.ts'
import { compileService } from '../../workers/compile.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const moduleNames = [...Object.keys(builtinModules), ...supportPackages.map(({ name }) => name)]
  .filter((name) => isBuiltin(name) && !findBuiltinModule(name)?.isInternal)
  .sort()

/** With `--eval`, Node.js would make each of its modules a global. */
function runOnNode(program: string): string[] {
  const options = { input: program, encoding: 'utf8', stdio: 'pipe' } as const
  const output = execFileSync(process.execPath, ['--input-type=module'], options)
  return output.trim().split('\n')
}

async function runInService(program: string): Promise<string[]> {
  const source = `import { handle } from 'orrery'\nhandle('go', () => 1)\n${program}`
  const { result, texts } = await runProgram(supervisor, createProgramSpec({ 'app.ts': source }))
  expect(result).toMatchObject({ error: null, uncaught: [] })
  return texts
}

/** The paths are expressions. The program logs the type of each, or its error. */
const formatTypeProgram = (paths: readonly string[]): string =>
  `const show = (read) => { try { console.log(typeof read()) } catch (error) { console.log(error.message) } }
${paths.map((path) => `show(() => ${path})`).join('\n')}`

/** Returns the paths that have another type than in Node.js, without an error that names them. */
async function findSilentGaps(imports: string, paths: readonly string[]): Promise<string[]> {
  const program = `${imports}\n${formatTypeProgram(paths)}`
  const [expected, actual] = [runOnNode(program), await runInService(program)]
  expect(actual).toHaveLength(paths.length)
  return paths.filter((path, at) => {
    const refusal = `has no '${path.split('.').at(-1)}', although it does in Node.js`
    return actual[at] !== expected[at] && !actual[at]!.includes(refusal)
  })
}

const isPublic = (name: string): boolean => /^[a-z]\w*$/i.test(name)

test.each(moduleNames)('has or refuses each export of node:%s', async (name) => {
  const imports = `import whole from 'node:${name}'\nimport * as named from 'node:${name}'`
  const exports = runOnNode(`${imports}\nconsole.log(Object.keys(named).join('\\n'))`)
  const names = exports.filter((it) => isPublic(it) && it !== 'default')
  expect(names.length).toBeGreaterThan(0)
  const paths = names.flatMap((it) => [`whole.${it}`, `named.${it}`])
  expect(await findSilentGaps(imports, paths)).toEqual([])
})

test('refuses a named import at its line', async () => {
  const spec = createProgramSpec({ 'app.ts': "\nimport { umask } from 'node:process'\numask()" })
  const { result } = await runProgram(supervisor, spec)
  expect(result.error ?? result.uncaught[0]).toMatchObject({
    line: 2,
    message: expect.stringContaining("'node:process' has no 'umask', although it does in Node.js"),
  })
})

const globalNames = runOnNode("console.log(Object.getOwnPropertyNames(globalThis).join('\\n'))")

function isRefusedByCompiler(source: string, name: string): boolean {
  const result = compileService('app.ts', source)
  return !result.ok && result.problem.message.includes(`\`${name}\` is not available. `)
}
const offeredGlobals = globalNames.filter((name) => !isRefusedByCompiler(name, name))

test('has or refuses each global', async () => {
  expect(offeredGlobals).toEqual(expect.arrayContaining(['Temporal', 'URLPattern', 'process']))
  expect(await findSilentGaps('', offeredGlobals)).toEqual([])
})

test('has or refuses each member of a global and of its prototype', async () => {
  const owners = offeredGlobals.filter((name) => !/^(undefined|process)$/.test(name))
  const paths = runOnNode(`const list = (owner, path) => {
  const names = new Set(Object(owner) === owner ? Object.getOwnPropertyNames(owner) : [])
  if (!path.endsWith('prototype') && typeof owner === 'object') for (const name in owner) names.add(name)
  for (const name of names) console.log(path + ' ' + name)
}
${owners.map((name) => `list(${name}, '${name}'); list(${name}.prototype, '${name}.prototype')`).join('\n')}
list(crypto.subtle, 'crypto.subtle')`)
    .map((line) => line.split(' ') as [owner: string, name: string])
    .filter(
      ([, name]) => isPublic(name) && !/^(arguments|caller|constructor|prototype)$/.test(name),
    )
    // Node.js does not document the methods for single encodings, such as `utf8Slice`.
    .filter(([owner, name]) => owner !== 'Buffer.prototype' || !/(Slice|Write)$/.test(name))
    .filter(([owner, name]) => !isRefusedByCompiler(`${owner}.${name}()`, `${owner}.${name}`))
  // Some classes keep in each instance what Node.js reads with a getter.
  const samples: Record<string, string> = {
    'Event.prototype': "new Event('a')",
    'CustomEvent.prototype': "new CustomEvent('a')",
    'TextEncoder.prototype': 'new TextEncoder()',
    'TextDecoder.prototype': 'new TextDecoder()',
    'TransformStream.prototype': 'new TransformStream()',
    'TextEncoderStream.prototype': 'new TextEncoderStream()',
    'TextDecoderStream.prototype': 'new TextDecoderStream()',
    'CountQueuingStrategy.prototype': 'new CountQueuingStrategy({ highWaterMark: 1 })',
    'ByteLengthQueuingStrategy.prototype': 'new ByteLengthQueuingStrategy({ highWaterMark: 1 })',
    'WebSocket.prototype': "new WebSocket('ws://app')",
    'AbortSignal.prototype': 'AbortSignal.abort()',
    'AbortController.prototype': 'new AbortController()',
  }
  const tests = paths.map(([owner, name]) => `'${name}' in ${samples[owner] ?? owner}`)
  const program = tests.map((expression) => `if (!(${expression})) console.log(\`${expression}\`)`)
  expect(paths.length).toBeGreaterThan(500)
  expect(await runInService(program.join('\n'))).toEqual([])
})
