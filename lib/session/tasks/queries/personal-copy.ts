import type { CopyContext, CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

type Leads = { ownerId: string | null; backupId: string | null; leaderId?: string | null }

/** One line for each of the roles that the person has among `leads`. */
export const leadLines = ({ ids, t }: CopyContext, section: string, leads: Leads, value: string): CopyLine[] =>
  (["owner", "backup", "leader"] as const)
    .filter((role) => ids.includes(leads[`${role}Id`] ?? ""))
    .map((role) => [section, t(`roles.${role}`), value])

const ledBy = ({ ids }: CopyContext) => ({
  OR: [{ ownerId: { in: ids } }, { backupId: { in: ids } }, { leaderId: { in: ids } }],
})

export const personalCopy: PersonalCopy = {
  Task: async (context) => {
    const tasks = await db().task.findMany({ where: ledBy(context), orderBy: { id: "asc" } })
    const section = wordsFor(context.locale, "tasks")("title")
    return tasks.flatMap((task) => leadLines(context, section, task, context.joined(task.title, task.result)))
  },
  TaskHelper: async ({ ids, t, locale }) => {
    const helped = await db().task.findMany({
      where: { helpers: { some: { participationId: { in: ids } } } },
      orderBy: { id: "asc" },
    })
    return helped.map(({ title }) => [wordsFor(locale, "tasks")("title"), t("roles.helper"), title])
  },
  AreaLead: async (context) => {
    const leads = await db().areaLead.findMany({ where: ledBy(context) })
    const tasks = wordsFor(context.locale, "tasks")
    return leads.flatMap((lead) =>
      leadLines(context, context.t("sections.areas"), lead, messageOfData(tasks, `areas.${lead.area}`)),
    )
  },
}
