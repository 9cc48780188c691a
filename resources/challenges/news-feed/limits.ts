/** A post can take this long to reach a follower's feed. */
export const deliveryMs = 3000
/** A deleted post can still appear for this long. */
export const deletionMs = 2000
export const pageSize = 5
