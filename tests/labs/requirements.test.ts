/** A shipped lab declares every requirement ID that its witnesses name, and no other. */

import { expect, test } from 'vitest'
import { listSystemNames, selectSystemFiles } from '../../app/model/lab/exercise-systems.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import {
  parseRepositoryFile,
  type SourceSyntaxNode,
  walkSyntaxTree,
} from '../support/source-files.ts'
import { labsFolder, selectedLabIds } from '../support/test-scope.ts'

function findProperty(node: SourceSyntaxNode, name: string): SourceSyntaxNode | undefined {
  if (node.type !== 'ObjectExpression') return undefined
  const properties = node.properties as { key?: { name?: string }; value: SourceSyntaxNode }[]
  return properties.find(({ key }) => key?.name === name)?.value
}

const listStrings = (node: SourceSyntaxNode | undefined): string[] =>
  node?.type === 'ArrayExpression'
    ? (node.elements as SourceSyntaxNode[]).flatMap(listStrings)
    : [node?.value].filter((value) => typeof value === 'string')

const definitions = [...selectedLabIds, '_template'].flatMap((id) => {
  const { files } = readLabFiles(labsFolder, id)
  const systems = listSystemNames(files).map(
    (name) => [`${id}/${name}`, selectSystemFiles(files, name)] as const,
  )
  return [[id, files] as const, ...systems]
})

test.each(definitions)('%s: names its requirements by ID', (_name, files) => {
  const nodes = ['checks.ts', 'exercises.ts'].flatMap((file) => [
    ...walkSyntaxTree(parseRepositoryFile(file, files[file]!).program),
  ])
  const isItem = (node: SourceSyntaxNode) =>
    findProperty(node, 'text') ?? findProperty(node, 'checks')
  const idNodes = nodes.filter(isItem).flatMap((node) => findProperty(node, 'id') ?? [])
  const declared = idNodes.flatMap(listStrings)
  const others = nodes.filter((node) => !idNodes.includes(node))
  const texts = others.flatMap((node) =>
    node.type === 'TemplateElement' ? (node.value as { raw: string }).raw : [],
  )
  const strings = new Set(others.flatMap(listStrings))
  // A SQL check names the ID inside its query.
  const unused = declared.filter(
    (name) => !strings.has(name) && !texts.some((text) => text.includes(`'${name}'`)),
  )
  expect(unused, 'No witness names these items, so they can never fail.').toEqual([])

  const named = nodes.flatMap((node) => {
    const isWrapper = (node.callee as SourceSyntaxNode | undefined)?.name === 'forRequirement'
    return listStrings(
      isWrapper ? (node.arguments as SourceSyntaxNode[])[0] : findProperty(node, 'requirement'),
    )
  })
  expect(
    named.filter((name) => !declared.includes(name)),
    'No item has these IDs.',
  ).toEqual([])
})
