import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadFollowUp, mayRunFollowUp } from "../policy"
import { isDueToLookAgain, type Line, linesOf } from "../rules/figures"
import { lampText } from "../rules/words"
import { itemPath, NO_DEADLINE } from "../schema/item"
import { itemsOfTheGone } from "./gone"
import { CAN_SUPERVISE, itemsWhere } from "./items"
import { currentOn } from "./pages"

type Wait = "close" | "extension" | "lookAgain" | "chase" | "untold" | "accept" | "work" | "orphan" | "personGone"

function waitOfSupervisor(line: Line, today: string, ofTheGone: ReadonlySet<string>): Wait | null {
  if (line.state === "done") return "close"
  if (line.askedDue !== null) return "extension"
  if (isDueToLookAgain(line, today)) return "lookAgain"
  // An owner who has died has to be replaced, and the lamp says so until they are.
  if (ofTheGone.has(line.id) && !line.ownerGone) return "personGone"
  const { colour, why } = line.lamp ?? {}
  if (colour === "red" || why === "unaccepted" || why === "ownerGone") return "chase"
  return line.excuse === "nobody" || (line.excuse === "untold" && line.assignedOn < today) ? "untold" : null
}

/** So many of one sort are named one by one. More become one line. */
const NAMED = 5

/** What a supervisor has to decide or chase, what an owner has to accept or hurry, and items whose supervisor's account is gone. */
const itemsWaiting: Waiting = async ({ actor, now, zone, locale, personId }) => {
  if (!mayReadFollowUp(actor)) return []
  const today = dayOf(now, zone)
  const concerned = [
    { supervisorId: actor.id },
    ...(personId ? [{ ownerId: personId }, { askerId: personId, askedDue: { not: null } }] : []),
    ...(mayRunFollowUp(actor) ? [{ supervisor: { NOT: CAN_SUPERVISE } }] : []),
  ]
  const items = await itemsWhere(db(), { AND: [currentOn(today), { OR: concerned }] })
  if (items.length === 0) return []
  const t = wordsFor(locale, "followUp")
  const supervised = items.filter(({ supervisorId }) => supervisorId === actor.id)
  const ofTheGone = await itemsOfTheGone(db(), supervised, now)
  const waitOf = (line: Line): Wait | null => {
    if (line.supervisorId === actor.id) return waitOfSupervisor(line, today, ofTheGone)
    if (personId !== null && line.ownerId === personId)
      return line.state === "assigned" ? "accept" : line.lamp && "work"
    return personId !== null && line.askerId === personId && line.askedDue !== null ? "extension" : "orphan"
  }
  const lines = linesOf(items, today, (await officeSettingsOf()).ownDays)
  return [...groupedBy(lines, waitOf)].flatMap(([wait, some]): WaitingItem[] => {
    if (wait === null) return []
    const common = { code: `follow_up_${wait}`, kind: t("word"), button: t("open"), marks: "followUpLedger" }
    const dueOf = (line: Line) =>
      instantOf(wait === "work" && line.due !== NO_DEADLINE ? line.due : today, "23:59", zone)
    const named = some.map((line) => ({
      ...common,
      id: line.id,
      due: dueOf(line),
      sentence: t(`waiting.${wait}`, { title: line.title }),
      detail: [line.unit, line.owner, line.lamp && lampText(line.lamp, t)].filter(Boolean).join(" · "),
      href: itemPath(line.id),
    }))
    const [first] = named
    if (!first || named.length <= NAMED) return named
    const title = t("waiting.several", { title: some[0]?.title ?? "", count: some.length })
    const href = wait === "orphan" ? "/follow-up?view=open" : "/follow-up?view=withMe"
    return [{ ...first, id: "several", sentence: t(`waiting.${wait}`, { title }), detail: "", href }]
  })
}

/** The drafts of circulars, for those who can issue them. */
const circularsWaiting: Waiting = async ({ actor, locale }) => {
  if (!mayRunFollowUp(actor)) return []
  const drafts = await db().followUpCircular.findMany({ where: { issuedAt: null }, orderBy: { month: "asc" } })
  const t = wordsFor(locale, "followUp")
  return drafts
    .filter(({ authorIds }) => `${authorIds}` !== actor.id)
    .map(({ month, title }) => ({
      code: "circular_to_issue",
      id: month,
      due: null,
      kind: t("circular.title"),
      sentence: t("waiting.circular", { title }),
      detail: "",
      href: `/follow-up/circulars/${month}`,
      button: t("open"),
      marks: "followUpLedger",
    }))
}

export const waiting: Waiting = async (input) => [...(await itemsWaiting(input)), ...(await circularsWaiting(input))]
