import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { readOncePerPage } from "@/lib/platform/read-once"
import { mayWorkAtDesk } from "../policy"
import { DESK_ID, type SuggestionSettings, suggestionSettings } from "../schema/settings"

const readDesk = readOncePerPage((tx) => tx.suggestionDesk.findUnique({ where: { id: DESK_ID } }))

export const deskUserIds = async (tx: Tx = db()): Promise<string[]> => (await readDesk(tx))?.userIds ?? []

/** Whether the actor reads and keeps the office's motions and suggestions. */
export const atDesk = async (actor: Actor, tx: Tx = db()): Promise<boolean> =>
  mayWorkAtDesk(actor, await deskUserIds(tx))

/** They hold nothing personal, so there is no permission check. */
export const suggestionSettingsOf = async (tx: Tx = db()): Promise<SuggestionSettings> =>
  suggestionSettings.parse((await readDesk(tx))?.settings ?? {})
