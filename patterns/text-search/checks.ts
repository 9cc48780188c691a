import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  search: { isValid: ({ body }) => typeof body.query === 'string' },
  saveProduct: {
    isValid: ({ body }) =>
      Number.isInteger(body.id) && Math.abs(body.id) < 2 ** 31 && typeof body.title === 'string',
  },
}

export const maxPages = 45

/** The sample products that the scenarios' queries can match. No exercise can edit them. */
const sampleTitles: [number, string][] = [
  [12, 'Red Leather Boots'],
  [31, 'Red Wool Scarf'],
  [58, 'Waterproof Boots'],
  [104, 'Rain Boot, Red'],
  [167, 'Red Cotton Shirt'],
  [220, 'Embroidered Boots'],
  [285, 'The Red Book of Boots'],
  [342, 'Red Bookends'],
  [409, 'Rainbow Boots'],
]

const maxResults = 20

/** Every other sample product has a generated title. */
function getGeneratedTitle(run: Run, id: number): string | undefined {
  const materials = ['Cotton', 'Linen', 'Denim', 'Velvet']
  const items = ['Shirt', 'Jacket', 'Cap', 'Gloves', 'Bag', 'Vest', 'Apron']
  return id >= 1 && id <= run.knobs.products ? `${materials[id % 4]} ${items[id % 7]}` : undefined
}

const listTerms = (text: string): string[] =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [])
    .filter((word) => !/^(a|and|for|of|the|with)$/.test(word))
    .map((word) => word.replace(/(?<=..[^s])s$/, ''))

export const listSearches = (run: Run): CallView[] =>
  run.requests('search').filter(({ failed }) => !failed)

export const countPages = (run: Run, search: CallView): number =>
  run
    .events('execute')
    .filter(({ request }) => request === search.request)
    .reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0)

interface Result {
  id: number
  text: string
  problem?: 'missing' | 'wrong'
}

/**
 * Compares a response with the titles. A product whose save failed or was in progress can have
 * either title. The completions of an unfinished word are allowed, and optionally required.
 */
export function judgeResults(run: Run, search: CallView, needsPrefix: boolean): Result[] {
  const titles = new Map(sampleTitles)
  const uncertain = new Set<number>()
  for (const { event, endEvent, failed, payload } of run.requests('saveProduct')) {
    if (event > search.endEvent) continue
    if (failed || endEvent > search.event) uncertain.add(payload.id)
    titles.set(payload.id, payload.title)
  }
  const terms = listTerms(search.payload.query)
  const matches = (title: string, usesPrefix: boolean): boolean =>
    terms.length > 0 &&
    terms.every((term, i) => {
      const isPrefix = usesPrefix && search.payload.isTyping && i === terms.length - 1
      return listTerms(title).some((word) => (isPrefix ? word.startsWith(term) : word === term))
    })
  const rows: { id: number; title: string }[] = Array.isArray(search.result)
    ? search.result.map(Object)
    : []
  const results = rows.map(({ id, title }, i): Result => {
    const stored = titles.get(id) ?? getGeneratedTitle(run, id)
    const isMatch = uncertain.has(id) || (stored === title && matches(title, true))
    const isFirst = rows.findIndex((row) => row.id === id) === i
    return { id, text: String(title), problem: isMatch && isFirst ? undefined : 'wrong' }
  })
  // A full page omits the products with higher IDs.
  const maxId = rows.length < maxResults ? Infinity : Math.max(...rows.map(({ id }) => id))
  for (const [id, text] of titles) {
    if (id > maxId || uncertain.has(id) || rows.some((row) => row.id === id)) continue
    if (matches(text, needsPrefix)) results.push({ id, text, problem: 'missing' })
  }
  return results
}

export const findWrongResults = (run: Run, needsPrefix = false): Witness[] =>
  listSearches(run).flatMap((search) =>
    judgeResults(run, search, needsPrefix).flatMap(({ id, text, problem }) => {
      const verb = problem === 'missing' ? 'did not find' : 'wrongly returned'
      const because = `the search for “${search.payload.query}” ${verb} “${text}” (product ${id})`
      return problem
        ? {
            event: search.endEvent,
            because,
            requirement: problem === 'missing' ? 'prefix-matches' : 'exact-matches',
            subject: [`product ${id}`, ...search.payload.query.split(' ')],
          }
        : []
    }),
  )

export function findIndexErrors(run: Run): Witness[] {
  return run.requests('saveProduct').flatMap(({ lastEvent, payload: { id } }) => {
    const title = run.table('catalog', 'products').find((row) => row.id === id)?.title ?? ''
    const rows = run.table('catalog', 'postings').filter((row) => row.product_id === id)
    const actual = rows
      .map(({ term }) => term)
      .sort()
      .join(', ')
    const expected = [...new Set(listTerms(title))].sort().join(', ')
    const because = `product ${id} is indexed under [${actual}]; expected [${expected}]`
    return actual === expected ? [] : { event: lastEvent, subject: `product ${id}`, because }
  })
}

function findExpensiveSearches(run: Run): Witness[] {
  return listSearches(run).flatMap((search) => {
    const pages = countPages(run, search)
    const cost = `accessed ${pages} pages; expected at most ${maxPages}`
    const because = `the search for “${search.payload.query}” ${cost}`
    return pages > maxPages ? { event: search.endEvent, because } : []
  })
}

const withSize = (variant: string, products: number) => ({
  scenario: 'four-searches',
  variant,
  knobs: { products },
})

export default [
  always(`A search accesses at most ${maxPages} pages`, findExpensiveSearches, {
    id: 'few-pages',
    role: 'performance',
  }),
  always(
    'A search returns the products that contain all of its terms',
    (run) => findWrongResults(run),
    { id: 'correct-results', role: 'invariant' },
  ),
  eventually('The postings agree with the titles', findIndexErrors, {
    id: 'index-agrees',
    role: 'invariant',
    scenarios: ['changed-titles'],
  }),
  compare('Unrelated products slow down a scan but not a search of the index', {
    id: 'index-scales',
    runs: {
      scan: withSize('naive', 1_000),
      largeScan: withSize('naive', 3_000),
      index: withSize('pattern', 1_000),
      largeIndex: withSize('pattern', 3_000),
    },
    measure: (run) => countPages(run, run.requests('search')[0]!),
    unit: 'pages',
    holds: ({ scan, largeScan, index, largeIndex }) =>
      scan > 4 * index && largeScan > 2.5 * scan && largeIndex < 1.5 * index,
  }),
]
