import { z } from "zod"
import { db, type Tx } from "@/lib/platform/db"
import { SHIPPED_TEMPLATES } from "../data/templates"

/** The tables of all templates by name. One of the office's own takes the place of a shipped one with its name. */
export async function taskTemplates(tx: Tx = db()): Promise<Map<string, { rows: string[][]; own: boolean }>> {
  const all = new Map(
    Object.entries(SHIPPED_TEMPLATES).map(([name, text]) => [
      name,
      {
        rows: text
          .trim()
          .split("\n")
          .map((line) => line.split("|")),
        own: false,
      },
    ]),
  )
  for (const { name, rows } of await tx.taskTemplate.findMany({ orderBy: { name: "asc" } }))
    all.set(name, { rows: z.array(z.array(z.string())).parse(rows), own: true })
  return all
}
