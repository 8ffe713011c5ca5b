import type { Job } from "@/lib/core/contracts/noun"
import { accept } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { deleteToldGuests } from "./leavers"

export const jobs: readonly Job[] = [
  {
    name: "former_guests",
    everySeconds: 3600,
    run: (now) => inTransaction(async (tx) => accept(await deleteToldGuests(tx, now))),
  },
]
