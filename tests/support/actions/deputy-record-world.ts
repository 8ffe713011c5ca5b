import { db } from "@/lib/platform/db"

const id = (n: number): string => `00000000-0000-7000-8000-${String(5700 + n).padStart(12, "0")}`

/** A congress of one deputy, who has reported a training and asked for a correction. */
export const RECORD = { bodyId: id(1), personId: id(2), entryId: id(3), correctionId: id(4) }

export async function makeDeputyRecordWorld(keeperId: string): Promise<void> {
  const { bodyId, personId, entryId, correctionId } = RECORD
  await db().person.create({ data: { id: personId, name: "代表甲" } })
  const people = { members: { create: { personId } }, keepers: { create: { userId: keeperId } } }
  await db().body.create({ data: { id: bodyId, name: "有履职档案的代表大会", kind: "congress", ...people } })
  const entry = { kind: "training", state: "reported", day: "2025-03-01", title: "培训", byDeputy: true }
  await db().deputyEntry.create({ data: { id: entryId, personId, ...entry } })
  await db().deputyCorrection.create({
    data: { id: correctionId, personId, year: 2025, text: "有遗漏", askedAt: new Date() },
  })
}
