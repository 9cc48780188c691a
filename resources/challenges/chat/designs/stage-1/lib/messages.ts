import { db } from 'orrery'

interface NewMessage {
  key: string
  conversation: number
  sender: number
  text: string
}

export interface SavedMessage {
  sequence: number
  members: number[]
}

await db.migrate(`
  create table conversations (
    id int primary key,
    members int[] not null,
    last_sequence int not null default 0);
  create table messages (
    key text not null unique,
    conversation int,
    sequence int,
    sender int not null,
    text text not null,
    primary key (conversation, sequence))`)

export async function createConversation(request: { conversation: number; members: number[] }) {
  const sql = 'insert into conversations values ($1, $2) on conflict do nothing'
  await db.query(sql, [request.conversation, request.members])
  return {}
}

/**
 * The counter stays locked until the commit, so the messages of
 * a conversation commit in the order of their numbers.
 */
export function saveMessage(message: NewMessage): Promise<SavedMessage> {
  const { key, conversation, sender, text } = message
  return db.transaction(async (tx) => {
    const add = `update conversations set last_sequence = last_sequence + $2
      where id = $1 returning last_sequence as sequence, members`
    const [next] = (await tx.query<SavedMessage>(add, [conversation, 1])).rows
    if (!next?.members.includes(sender)) throw new Error('The sender is not a member.')
    const { rowCount } = await tx.query(
      'insert into messages values ($1, $2, $3, $4, $5) on conflict (key) do nothing',
      [key, conversation, next.sequence, sender, text],
    )
    if (rowCount > 0) return next
    // A retry returns its unused number, which would leave a gap.
    await tx.query(add, [conversation, -1])
    const { rows } = await tx.query('select sequence from messages where key = $1', [key])
    return { ...next, sequence: rows[0].sequence }
  })
}

export async function readHistory(cursor: { conversation: number; after: number }) {
  const { rows } = await db.query(
    `select key, conversation, sequence, sender, text from messages
     where conversation = $1 and sequence > $2
     order by sequence limit 50`,
    [cursor.conversation, cursor.after],
  )
  return { messages: rows }
}
