import { MESSAGE_KINDS } from '../../../engines/gossip/message-pool.ts'

/** What a traced message is, as its `about`. Lower codes are the kinds of SWIM messages. */
export const messageCodes = {
  tell: MESSAGE_KINDS,
  ask: MESSAGE_KINDS + 1,
  reply: MESSAGE_KINDS + 2,
  offer: MESSAGE_KINDS + 3,
  return: MESSAGE_KINDS + 4,
  pulse: MESSAGE_KINDS + 5,
  announcement: MESSAGE_KINDS + 6,
} as const
