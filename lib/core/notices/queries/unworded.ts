import { Prisma } from "@/lib/generated/prisma/client"

/** SQL condition: the worker has yet to word the message. The index `OutboxMessage_unworded` has these. */
export const IS_UNWORDED = Prisma.sql`payload->'derived'->>'wordedAt' = '0'`
