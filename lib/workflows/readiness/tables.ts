import { account, choice, code, instant, of, prose, texts } from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"
import { GATES } from "./schema"

export const readinessTables = {
  GateClosing: recordTable(
    {
      meetingId: of("Meeting"),
      gate: choice(GATES),
      startsAt: instant,
      redKeys: code(texts),
      reason: prose(),
      at: instant,
      byName: account(),
    },
    {
      key: ["meetingId", "gate"],
      internal: "redMembers",
    },
  ),
}
