/** Makes a `.proto` file a module that services can import. */
import { generateModule, isProtoFile } from '../../app/model/protobuf/generate-module.ts'
import { parseProto } from '../../app/model/protobuf/parse-proto.ts'
import { ProtoError, type ProtoFile } from '../../app/model/protobuf/proto-types.ts'
import type { CompiledModule, CompileResult } from '../../app/model/protocol/compiled-module.ts'
import type { ModuleLineRange } from '../../app/model/trace/source-lines.ts'
import { compileImportedModule } from '../compile.ts'
import { createCompileProblem } from './source-file.ts'

/** The generated code has no probes, because its lines are not those of the file. */
export function compileProto(file: string, source: string, range: ModuleLineRange): CompileResult {
  const parsed = parseProto(source)
  if (parsed instanceof ProtoError)
    return { ok: false, problem: createCompileProblem(file, 'syntax', parsed.line, parsed.message) }
  const compiled = compileImportedModule(file, generateModule(file, parsed), range)
  if (compiled.ok) return compiled
  const reason =
    'a name in this file is a keyword of TypeScript or conflicts with a generated name. Start the names of messages, enums, and services with a capital letter, and do not end them with Schema'
  return { ok: false, problem: createCompileProblem(file, 'syntax', 1, reason) }
}

/** Gives each imported `.proto` file the schema with which the trace decodes its messages. */
export function addSchemas(
  ranges: readonly ModuleLineRange[],
  sources: Readonly<Record<string, string>>,
  services: Readonly<Record<string, CompiledModule>>,
): readonly ModuleLineRange[] {
  return ranges.map((range) => {
    if (!isProtoFile(range.file)) return range
    const programs = Object.keys(services).filter((name) =>
      services[name]!.program?.modules.some(({ file }) => file === range.file),
    )
    if (programs.length === 0) return range
    return { ...range, schema: { file: parseProto(sources[range.file]!) as ProtoFile, programs } }
  })
}
