export interface Post {
  id: number
  author: string
  /** Null marks a deleted post. Such an entry is called a tombstone. */
  text: string | null
}

export const pageSize = 5
export const maxId = Number.MAX_SAFE_INTEGER

/** Merges posts from any sources. A tombstone hides every copy of its post. */
export function toPage(candidates: Post[]): { posts: Post[]; cursor: number | null } {
  const byId = new Map<number, Post>()
  for (const post of candidates) {
    if (post.text === null || !byId.has(post.id)) byId.set(post.id, post)
  }
  const newest = [...byId.values()].sort((a, b) => b.id - a.id).slice(0, pageSize)
  const cursor = newest[pageSize - 1]?.id ?? null
  return { posts: newest.filter(({ text }) => text !== null), cursor }
}
