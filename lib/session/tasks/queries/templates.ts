import { z } from "zod"
import { traitsOf } from "@/lib/core/events/rules/assembly"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db, type Tx } from "@/lib/platform/db"
import { ORDINARY_TEMPLATES } from "../data/ordinary-templates"
import { SHIPPED_TEMPLATES } from "../data/templates"
import type { TemplateTable } from "../rules/template-import"
import { loadTaskAssembly } from "./staff"

/** The tables of all templates for an event, by name. One of the office's own takes the place of a shipped one with its name. */
export async function taskTemplates(
  eventId: string,
  tx: Tx = db(),
): Promise<Map<string, TemplateTable & { own: boolean }>> {
  const assembly = await loadTaskAssembly(eventId, tx)
  const all = new Map<string, TemplateTable & { own: boolean }>(
    Object.entries<string>(
      traitsOf(assembly).followsCongressRules ? SHIPPED_TEMPLATES : ORDINARY_TEMPLATES[officeLocale()],
    ).map(([name, text]) => [
      name,
      {
        rows: text
          .trim()
          .split("\n")
          .map((line) => line.split("|")),
        keptColumns: [],
        own: false,
      },
    ]),
  )
  for (const { name, rows, keptColumns: kept } of await tx.taskTemplate.findMany({ orderBy: { name: "asc" } }))
    all.set(name, {
      rows: z.array(z.array(z.string())).parse(rows),
      keptColumns: z.array(keptColumns).parse(kept),
      own: true,
    })
  return all
}
