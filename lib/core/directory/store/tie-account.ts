import type { UpdateAccount } from "@/lib/core/accounts/schema"
import { updateAccount } from "@/lib/core/accounts/store/accounts"
import { nameKey } from "@/lib/core/names/rules/normalise"
import type { Prisma, User } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { joinRecords, lockPersons } from "./merge"

/** A filter for a record that holds nothing but a name and the work of one account, as one that was made at its first meeting does. */
const emptyRecordOf = (userId: string): Prisma.PersonWhereInput => ({
  unit: "",
  post: "",
  phone: "",
  email: "",
  memberships: { none: {} },
  users: { every: { id: userId } },
})

async function mergeEmptyRecord(tx: Tx, actor: Actor, user: User, input: UpdateAccount, now: Date): Promise<void> {
  if (!user.personId || !input.personId || user.personId === input.personId) return
  await lockPersons(tx, [user.personId, input.personId])
  const gone = await tx.person.findFirst({ where: { id: user.personId, ...emptyRecordOf(user.id) } })
  const kept = await tx.person.findUnique({ where: { id: input.personId } })
  // An account that passes to somebody else does not bring its former holder's work.
  if (gone && kept && nameKey(gone.name) === nameKey(kept.name)) await joinRecords(tx, actor, kept, gone, now)
}

/**
 * `updateAccount`, which also merges the account's empty record into the namesake to whom it is tied now. Two records that cannot be
 * merged, because they are in one meeting, stay among the probable doubles.
 */
export const saveAccount = (actor: Actor, input: UpdateAccount, now: Date): ReturnType<typeof updateAccount> =>
  updateAccount(actor, input, (tx, user) => mergeEmptyRecord(tx, actor, user, input, now))
