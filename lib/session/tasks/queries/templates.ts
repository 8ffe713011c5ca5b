import { z } from "zod"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { isCongressOffice, officeLocale } from "@/lib/kernel/office-profile"
import { db, type Tx } from "@/lib/platform/db"
import { ORDINARY_TEMPLATES } from "../data/ordinary-templates"
import { SHIPPED_TEMPLATES } from "../data/templates"
import type { TemplateTable } from "../rules/template-import"

/** The tables of all templates by name. One of the office's own takes the place of a shipped one with its name. */
export async function taskTemplates(tx: Tx = db()): Promise<Map<string, TemplateTable & { own: boolean }>> {
  const all = new Map<string, TemplateTable & { own: boolean }>(
    Object.entries<string>(isCongressOffice() ? SHIPPED_TEMPLATES : ORDINARY_TEMPLATES[officeLocale()]).map(
      ([name, text]) => [
        name,
        {
          rows: text
            .trim()
            .split("\n")
            .map((line) => line.split("|")),
          keptColumns: [],
          own: false,
        },
      ],
    ),
  )
  for (const { name, rows, keptColumns: kept } of await tx.taskTemplate.findMany({ orderBy: { name: "asc" } }))
    all.set(name, {
      rows: z.array(z.array(z.string())).parse(rows),
      keptColumns: z.array(keptColumns).parse(kept),
      own: true,
    })
  return all
}
