import { writeAudit } from "@/lib/core/audit/store"
import type { Job } from "@/lib/core/contracts/noun"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { deleteToldGuests } from "./leavers"

export const jobs: readonly Job[] = [
  {
    name: "former_guests",
    everySeconds: 3600,
    run: (now) =>
      inTransaction(async (tx) => {
        const people = await deleteToldGuests(tx, now)
        const subject = { kind: "visit", id: OFFICE_ID, title: "" }
        if (people > 0) await writeAudit(tx, THE_PROGRAM, { action: "visit.guests_delete", subject, after: { people } })
        return accept(people)
      }),
  },
]
