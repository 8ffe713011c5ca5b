import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"

export const personalCopy: PersonalCopy = {
  Occupancy: async ({ personId, t, stamp }) => {
    const appointments = await db().occupancy.findMany({
      where: { subjectKind: "PERSON", subjectId: personId, cause: "APPOINTMENT" },
      orderBy: { from: "asc" },
    })
    return appointments.map(({ from, title, confidential }) => [
      t("sections.appointments"),
      stamp(from),
      confidential ? "" : title,
    ])
  },
}
