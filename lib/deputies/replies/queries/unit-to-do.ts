import type { LinkCard } from "@/lib/core/contracts/link-cards"
import { clauses } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { asEntries } from "../rules/merged"
import { isOpenPromise, isOverdue, owesReply, promisesOf, promiseWarningsOf } from "../rules/state"
import { itemText, type ReplyWords } from "../rules/words"
import type { Handling } from "../schema/handling"

type ToDo = NonNullable<LinkCard["toDo"]>

const openFollowUps = (handling: Handling): string[] =>
  promisesOf(handling)
    .filter(isOpenPromise)
    .flatMap(({ followUpId }) => followUpId ?? [])

/** The follow-up items of the open promises that the desk has reminded of since their last report. */
async function urgedPromises(parts: readonly Handling[]): Promise<string[]> {
  const ids = parts.flatMap(openFollowUps)
  if (ids.length === 0) return []
  const latest = await db().followUpStep.findMany({
    where: { itemId: { in: ids }, kind: { in: ["urge", "progress", "done"] } },
    select: { itemId: true, kind: true },
    distinct: ["itemId"],
    orderBy: { position: "desc" },
  })
  return latest.filter(({ kind }) => kind === "urge").map(({ itemId }) => itemId)
}

/** 请您办理 on a unit's home: the replies that it owes, and each entry with a promise that is rejected, overdue or reminded of. */
export async function unitToDo(
  parts: readonly Handling[],
  today: string,
  { t, locale }: Pick<ReplyWords, "t" | "locale">,
): Promise<ToDo> {
  const owed = asEntries(parts.filter(owesReply))
  const overdue = owed.filter((entry) => entry.some((part) => isOverdue(part, today))).length
  const toAnswer = {
    text: t("link.toAnswer", { waiting: owed.length, overdue }),
    path: "/handling",
    isLate: overdue > 0,
  }
  const urged = await urgedPromises(parts)
  const isUrged = (part: Handling): boolean => openFollowUps(part).some((id) => urged.includes(id))
  const pressing = parts.filter((part) => isUrged(part) || promiseWarningsOf(part, today).length > 0)
  const toKeep = asEntries(pressing).flatMap((entry) => {
    const [first] = entry
    if (!first) return []
    const warnings = [...new Set(entry.flatMap((part) => promiseWarningsOf(part, today)))]
    const why = clauses(
      [...warnings.map((warning) => t(warning)), entry.some(isUrged) ? t("link.isUrged") : ""],
      locale,
    )
    return {
      text: t("link.toKeep", { item: itemText(first.item, t), count: entry.length, why }),
      path: `/handling/${first.id}`,
      isLate: warnings.includes("promise.late"),
    }
  })
  return owed.length > 0 ? [toAnswer, ...toKeep] : toKeep
}
