import { type AuditRecord, writeAudit } from "@/lib/core/audit/store"
import { suggestionSettingsOf } from "@/lib/deputies/suggestions/queries/desk"
import type { SuggestionSettings } from "@/lib/deputies/suggestions/schema/settings"
import { openBooks } from "@/lib/follow-up/follow-up/store/books"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { isSigner, isUnit, openTo } from "../queries/access"
import { handlingsWhere } from "../queries/handlings"
import { itemText, type ReplyWords } from "../rules/words"
import type { Handling, HandlingActor } from "../schema/handling"

/** A write to the handling. `words` are in the office's language, for what is stored. */
export type HandlingWrite = {
  readonly tx: Tx
  readonly actor: HandlingActor
  readonly now: Date
  readonly today: string
  readonly settings: SuggestionSettings
  readonly words: ReplyWords
}
export type OpenHandling = HandlingWrite & { readonly handling: Handling }

/** Writers take turns under the lock of follow-up's ledger, because nearly each of them enters a step there. */
export async function beginWrite(tx: Tx, actor: Actor, now: Date): Promise<HandlingWrite> {
  const { today } = await openBooks(tx, actor, now)
  const settings = await suggestionSettingsOf(tx)
  const words = { t: wordsFor(DEFAULT_LOCALE, "replies"), locale: DEFAULT_LOCALE, classes: settings.classes }
  return { tx, actor, now, today, settings, words }
}

/** Who may make a write besides the desk, which enters anything from paper. */
type AlsoBy = "unit" | "signer" | "nobody"

/** One transaction on one unit's part. Refusals: no_such_handling, also for another's; not_allowed, handling_ended. */
export const onHandling = <T>(
  actor: HandlingActor,
  alsoBy: AlsoBy,
  id: string,
  now: Date,
  work: (open: OpenHandling) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  inTransaction<Outcome<T>>(async (tx) => {
    const where = await openTo(actor, tx)
    if (!where) return refuse({ code: "not_allowed" })
    const write = await beginWrite(tx, actor, now)
    const [handling] = await handlingsWhere(tx, { AND: [where, { id }] })
    if (!handling) return refuse({ code: "no_such_handling" })
    if ((isUnit(actor) && alsoBy !== "unit") || (isSigner(actor) && alsoBy !== "signer"))
      return refuse({ code: "not_allowed" })
    if (handling.endedOn !== "") return refuse({ code: "handling_ended", day: handling.endedOn })
    return work({ ...write, handling })
  })

/** The same part as it stands after a change. */
export async function reread(open: OpenHandling): Promise<OpenHandling> {
  const [handling] = await handlingsWhere(open.tx, { id: open.handling.id })
  if (!handling) throw new Error("The assignment that was just read is missing.")
  return { ...open, handling }
}

export const auditHandling = (
  { tx, actor, handling, words }: OpenHandling,
  action: string,
  change: Pick<AuditRecord, "before" | "after"> = {},
): Promise<void> =>
  writeAudit(tx, actor, {
    action,
    subject: { kind: "suggestion", id: handling.item.id, title: itemText(handling.item, words.t) },
    ...change,
  })

/** Holds typed texts against their limits. `needed`: the fields that may not be empty. Refusals: handling_text_missing, handling_text_long. */
export function checkTexts(
  texts: Readonly<Record<string, readonly [text: string, most: number]>>,
  needed: readonly string[],
): Outcome<null> {
  for (const [input, [text, most]] of Object.entries(texts)) {
    const length = [...text].length
    if (length > most) return refuse({ code: "handling_text_long", input, length, most })
    if (length === 0 && needed.includes(input)) return refuse({ code: "handling_text_missing", input })
  }
  return accept(null)
}

/** The day of an entry: by link it is `usual`, and the desk may name another from `earliest` to today. Refuses handling_day_wrong. */
export function dayOfEntry(
  { actor, today }: HandlingWrite,
  asked: string,
  earliest: string,
  usual = today,
): Outcome<string> {
  if (asked === "" || isLinkHolder(actor)) return accept(usual)
  return asked < earliest || asked > today
    ? refuse({ code: "handling_day_wrong", input: "day", earliest, today })
    : accept(asked)
}
