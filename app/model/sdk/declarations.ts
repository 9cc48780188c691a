/// <reference types="vite/types/importMeta.d.ts" />
import { inlineViewDeclarations } from './inline-view-declarations.ts'

/** The bundler embeds these files, because an installed package has no `app` folder. */
const files = import.meta.glob<string>('./**/*.d.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** The text of the SDK's declaration files, for editors. */
export const sdkDeclarations = {
  'orrery.d.ts': inlineViewDeclarations((path) => files[path]!),
  'globals.d.ts': files['./globals.d.ts']!,
  'clients.d.ts': files['./clients.d.ts']!,
  'websockets.d.ts': files['./websockets.d.ts']!,
  'node.d.ts': files['./node.d.ts']!,
}

/** The package exports this file only as types, so an ordinary import cannot reach it. */
const [temporal] = Object.values(
  import.meta.glob<string>('../../../node_modules/temporal-spec/global.d.ts', {
    query: '?raw',
    import: 'default',
    eager: true,
    exhaustive: true,
  }),
)

/** The declarations for the app's own compiler, whose standard library is older than Node.js 26. */
export const editorDeclarations = {
  ...sdkDeclarations,
  'editor-builtins.d.ts': files['./editor-builtins.d.ts']!,
  'temporal.d.ts': temporal!,
}
