import { deskUserIds } from "@/lib/deputies/suggestions/queries/desk"
import { CAN_SUPERVISE, wholeItem } from "@/lib/follow-up/follow-up/queries/items"
import { ITEM_LIMITS, type ItemDraft, type MoveDraft } from "@/lib/follow-up/follow-up/schema/inputs"
import { type Counting, isAtWork, isStillOpen, type WholeItem } from "@/lib/follow-up/follow-up/schema/item"
import { appendStep, latest, openBooks } from "@/lib/follow-up/follow-up/store/books"
import { openItemIn } from "@/lib/follow-up/follow-up/store/open-item"
import { stepIn } from "@/lib/follow-up/follow-up/store/step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isRejected, keptOn, owesReply } from "../rules/state"
import { classText, itemText, ratingText } from "../rules/words"
import type { ReplyPromise } from "../schema/handling"
import type { HandlingWrite, OpenHandling } from "./open"

// Deadlines, lamps and reminders are those of follow-up. These functions enter there what has happened to a reply or a promise.

type Done = Promise<Outcome<unknown>>

const NOTHING = accept(null)

/** A step has room for less than a reply, which its item links to. */
const gist = (text: string, most: number = ITEM_LIMITS.short): string => {
  const characters = [...text]
  return text.length > most ? `${characters.slice(0, Math.floor(most / 2)).join("")}…` : text
}

/** What the desk enters from paper is still the unit's work, and must not keep the supervisor from closing the item. */
const asUnit = ({ handling }: OpenHandling): Actor => ({ kind: "system", name: handling.unitName })

const followed = ({ tx }: HandlingWrite, id: string | null): Promise<WholeItem | null> | null =>
  id ? wholeItem(tx, id) : null

/** Enters a step on its day, or on that of the item's last step if that is later. */
function enter({ tx, now }: HandlingWrite, by: Actor, item: WholeItem, move: MoveDraft): Done {
  const day = move.day && latest(move.day, ...item.steps.map((step) => step.day))
  return stepIn(tx, by, item.id, { ...move, day, text: gist(move.text ?? "", ITEM_LIMITS.text) }, now)
}

/** The supervisor of the part's own item, else the user who writes, else somebody of the desk. */
export async function supervisorFor({ tx, actor, handling }: OpenHandling): Promise<string> {
  const own = handling.followUpId && (await tx.followUpItem.findUnique({ where: { id: handling.followUpId } }))
  const wanted = [own ? own.supervisorId : "", actor.kind === "user" ? actor.id : "", ...(await deskUserIds(tx))]
  const users = await tx.user.findMany({
    where: CAN_SUPERVISE,
    select: { id: true, role: true },
    orderBy: { createdAt: "asc" },
  })
  const chosen = wanted.find((id) => users.some((user) => user.id === id))
  return chosen ?? (users.find(({ role }) => role === "ADMINISTRATOR") ?? users[0])?.id ?? ""
}

type Opening = Pick<ItemDraft, "sourceKind" | "title" | "demand" | "deadline"> & { handedOn: string }

/** Opens an item for work that the unit has in hand already, and returns its id. */
async function openInHand(open: OpenHandling, opening: Opening): Promise<Outcome<string>> {
  const { tx, actor, now, handling, words } = open
  const path = `/suggestions/handling/${handling.id}`
  const draft: ItemDraft = {
    ...opening,
    title: gist(opening.title, ITEM_LIMITS.title),
    unit: handling.unitName,
    supervisorId: await supervisorFor(open),
    askerName: handling.item.signers[0]?.name.slice(0, ITEM_LIMITS.name),
    sourceId: handling.id,
    sourceText: gist(`${handling.item.intakeTitle} ${itemText(handling.item, words.t)}`),
    sourcePath: `/suggestions/items/${handling.item.id}`,
    answerPath: path,
    linkPath: `handling/${handling.id}`,
  }
  const opened = await openItemIn(tx, actor, draft, now)
  if (!opened.ok) return opened
  const accepted = await stepIn(tx, asUnit(open), opened.value.id, { kind: "accept", day: opening.handedOn }, now)
  return accepted.ok ? accept(opened.value.id) : accepted
}

/** Sets a deadline that was entered by mistake right. */
export async function correctDeadline(
  write: HandlingWrite,
  followUpId: string | null,
  due: string,
  text: string,
): Promise<void> {
  const item = await followed(write, followUpId)
  if (!item || item.due === due) return
  const books = await openBooks(write.tx, write.actor, write.now)
  await appendStep(books, { itemId: item.id, kind: "correct", day: write.today, due, text })
}

/**
 * Brings a part's follow-up item to where the part stands: done by a reply, at work again after 不满意 or a reply that was removed.
 * A part from a ledger gets its item when it owes a reply. `due`: the deadline that the ledger gives, or that a removed reply had.
 */
export async function followReply(open: OpenHandling, due?: string): Done {
  const { tx, actor, handling, settings, words } = open
  const { t } = words
  const item = await followed(open, handling.followUpId)
  const last = handling.replies.at(-1)
  const again = last && isRejected(last) ? { from: last.ratedOn, period: settings.periods.secondReply } : undefined
  if (!item) {
    if (!owesReply(handling)) return NOTHING
    const opened = await openInHand(open, {
      sourceKind: "suggestion",
      title: itemText(handling.item, t),
      handedOn: again?.from ?? handling.handedOn,
      deadline: again ?? due ?? handling.dueOn,
    })
    if (opened.ok)
      await tx.suggestionAssignment.update({ where: { id: handling.id }, data: { followUpId: opened.value } })
    return opened
  }
  if (owesReply(handling) === isAtWork(item.state)) return NOTHING
  if (owesReply(handling)) {
    const text = last ? ratingText(last, words) : t("follow.replyRemoved")
    const reopened = await enter(open, actor, item, {
      kind: "reopen",
      text,
      day: again?.from ?? last?.answeredOn ?? handling.handedOn,
      deadline: again ?? due,
    })
    // Follow-up takes no deadline that had passed at its last step.
    return reopened.ok ? reopened : enter(open, actor, item, { kind: "reopen", text })
  }
  if (!last) return enter(open, actor, item, { kind: "withdraw", text: t("states.moot") })
  return enter(open, asUnit(open), item, {
    kind: "done",
    day: last.answeredOn,
    text: [last.replyClass && classText(last.replyClass, words), last.text || t("reply.fromLedger")]
      .filter(Boolean)
      .join("\n"),
    reply: t(handling.part === "assisting" ? "follow.toLead" : "follow.toSigners"),
  })
}

/** Extends an item to a later deadline. One that reaches as far already stays as it is. */
export async function extendTo(
  write: HandlingWrite,
  followUpId: string | null,
  deadline: string | Counting,
  text: string,
): Done {
  const item = await followed(write, followUpId)
  const extended = item ? await enter(write, write.actor, item, { kind: "extend", deadline, text }) : NOTHING
  return extended.ok || extended.refusal.code === "item_due_not_later" ? NOTHING : extended
}

/** Brings a promise's follow-up item to where the promise stands, and opens it if there is none. `progress`: a new report. */
export async function followPromise(open: OpenHandling, promise: ReplyPromise, madeOn: string, progress = false): Done {
  const { tx, actor, words } = open
  const { t } = words
  const item = await followed(open, promise.followUpId)
  if (promise.isReplaced)
    return item && isStillOpen(item.state)
      ? enter(open, actor, item, { kind: "withdraw", text: t("follow.promiseReplaced") })
      : NOTHING
  const title = gist(t("follow.promise", { text: promise.text.replace(/\s+/gu, " ") }), ITEM_LIMITS.title)
  const report = promise.reports.at(-1)
  const isKept = keptOn(promise) !== null
  if (!item) {
    if (isKept) return NOTHING
    const opening = {
      sourceKind: "promise",
      title,
      demand: promise.text,
      handedOn: madeOn,
      deadline: promise.dueOn,
    } as const
    const opened = await openInHand(open, opening)
    if (opened.ok) await tx.replyPromise.update({ where: { id: promise.id }, data: { followUpId: opened.value } })
    return opened
  }
  if (item.demand !== promise.text)
    await tx.followUpItem.update({ where: { id: item.id }, data: { title, demand: promise.text } })
  if (!isKept && !isAtWork(item.state)) {
    const why = t(item.state === "withdrawn" ? "follow.promiseRestored" : "follow.reportChanged")
    const text = report && isRejected(report) ? ratingText(report, words) : why
    return enter(open, actor, item, { kind: "reopen", text })
  }
  if (!report || !isAtWork(item.state) || !(isKept || progress)) return NOTHING
  const move = { day: report.reportedOn, text: report.text, evidence: t("follow.report") }
  return enter(
    open,
    asUnit(open),
    item,
    isKept ? { ...move, kind: "done", reply: t("follow.toSigners") } : { ...move, kind: "progress" },
  )
}

/** Follows all promises of a part: a later reply replaces some, and its removal restores them. */
export async function followPromises(open: OpenHandling): Done {
  for (const { promise, answeredOn } of open.handling.replies) {
    const done = promise ? await followPromise(open, promise, answeredOn) : NOTHING
    if (!done.ok) return done
  }
  return NOTHING
}

/** Removes a promise that was entered by mistake, and withdraws its follow-up item. */
export async function dropPromise(open: OpenHandling, promise: ReplyPromise): Done {
  const item = await followed(open, promise.followUpId)
  await open.tx.replyPromise.delete({ where: { id: promise.id } })
  if (!item || !isStillOpen(item.state)) return NOTHING
  return enter(open, open.actor, item, { kind: "withdraw", text: open.words.t("follow.promiseRemoved") })
}
