import type { Waiting } from "@/lib/core/contracts/waiting"
import { mayOpenDirectory } from "@/lib/core/directory/policy"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { recordPath } from "../schema/record"
import { keptMandates } from "./deputies"

export type WaitingDeputy = { personId: string; name: string; entries: number; corrections: number; year: number }

/** The deputies whose entries or requests wait for the actor, with the year of the oldest. */
export async function waitingDeputies(actor: Actor): Promise<WaitingDeputy[]> {
  if (!mayOpenDirectory(actor)) return []
  const waits = await db().$queryRaw<{ personId: string }[]>`
    SELECT "personId" FROM "DeputyEntry" WHERE state = 'reported' UNION SELECT "personId" FROM "DeputyCorrection" WHERE state = 'open'`
  if (waits.length === 0) return []
  const reported = { state: "reported" }
  const open = { state: "open" }
  const persons = await db().person.findMany({
    where: {
      id: { in: waits.map(({ personId }) => personId) },
      OR: [{ deputyEntries: { some: reported } }, { deputyCorrections: { some: open } }],
      memberships: { some: keptMandates(actor) },
    },
    select: {
      id: true,
      name: true,
      deputyEntries: { where: reported, select: { day: true } },
      deputyCorrections: { where: open, select: { year: true } },
    },
    orderBy: { id: "asc" },
  })
  return persons.map(({ id, name, deputyEntries: entries, deputyCorrections: corrections }) => ({
    personId: id,
    name,
    entries: entries.length,
    corrections: corrections.length,
    year: Math.min(...entries.map(({ day }) => Number(day.slice(0, 4))), ...corrections.map(({ year }) => year)),
  }))
}

export const waiting: Waiting = async ({ actor, locale }) => {
  const t = wordsFor(locale, "deputyRecord")
  return (await waitingDeputies(actor)).map(({ personId, name, entries, corrections, year }) => ({
    code: "record_to_confirm",
    id: personId,
    due: null,
    kind: t("toDo.kind"),
    sentence: t("toDo.sentence", { name, entries, corrections }),
    detail: "",
    href: recordPath(personId, year),
    button: t("toDo.button"),
    marks: "deputyRecord",
  }))
}
