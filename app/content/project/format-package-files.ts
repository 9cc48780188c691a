/** Writes the files that make a folder of services a Node.js package. */
import type { LabDeployment } from '../../model/protocol/lab-deployment.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import { toVariableName } from './translate-addresses.ts'

export const formatJson = (value: object): string => `${JSON.stringify(value, null, 2)}\n`

const dockerfile = `FROM node:26-slim
WORKDIR /app
COPY package*.json ./
RUN npm install --omit=dev
COPY --chown=node . .
USER node
`

const compilerOptions = {
  target: 'esnext',
  module: 'nodenext',
  types: ['node'],
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
  erasableSyntaxOnly: true,
  verbatimModuleSyntax: true,
}

export function formatPackageFiles(
  name: string,
  packages: ReadonlySet<string>,
  versions: Readonly<Record<string, string>>,
): Record<string, string> {
  const pin = (names: string[]) => Object.fromEntries(names.sort().map((it) => [it, versions[it]]))
  const types = ['node', ...packages].map((it) => `@types/${it}`).filter((it) => it in versions)
  return {
    'package.json': formatJson({
      name,
      private: true,
      type: 'module',
      engines: { node: '>=26' },
      scripts: { start: 'node support/start.ts' },
      dependencies: pin([...packages]),
      devDependencies: pin(types),
    }),
    'tsconfig.json': formatJson({ compilerOptions }),
    Dockerfile: dockerfile,
    // An older Node.js would otherwise fail later, with an unknown file extension.
    '.npmrc': 'engine-strict=true\n',
    '.dockerignore': '.env\n.git\nnode_modules\n',
    '.gitignore': '.env\nnode_modules\n',
  }
}

/** Includes only the parameters that `code` can read, because the others configure the lab. */
export function formatSettings(
  knobs: LabDescription['knobs'],
  values: LabDeployment['knobs'],
  code: string,
): string {
  const used = new Set(code.match(/(?<=settings\.)\w+/g))
  const lines = knobs.flatMap(({ id, alias, about, unit }) => {
    const names = [id, alias ?? []]
      .flat()
      .filter((it) => used.has(it) || code.includes('settings['))
    const variable = `APP_${toVariableName((alias ?? id).replace(/(?<=[a-z\d])[A-Z]/g, '_$&'))}`
    const text = `process.env.${variable} ?? ${JSON.stringify(values[id])}`
    const value = typeof values[id] === 'number' ? `Number(${text})` : text
    const comment = `${about}${unit && ` (${unit})`}`.replace(/\s+/g, ' ')
    const keys = names.map((name) => (/^[a-z]\w*$/i.test(name) ? name : JSON.stringify(name)))
    return keys.map((key) => `  // ${comment}\n  ${key}: ${value},\n`)
  })
  return `export const settings = {
${lines.join('')}}

for (const [name, value] of Object.entries(settings)) {
  if (Number.isNaN(value)) throw new Error(\`The variable for \${name} must be a number.\`)
}
`
}
