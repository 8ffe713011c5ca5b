import { z } from "zod"
import { PERSONAL_CHANNELS } from "@/lib/kernel/channels"
import { code, of } from "@/lib/kernel/tables/columns"
import { localTable, planTable } from "@/lib/kernel/tables/table"

export const channelTables = {
  Channel: localTable(
    {},
    {
      belongsTo: "office",
      key: ["kind"],
      internal: "kind sealed downSince lastError pausedUntil trialAt unknownIds refusedAt",
    },
  ),
  ChannelLookup: localTable({}, { belongsTo: "office", internal: "id account number state member askedAt" }),
  ChannelChoice: planTable(
    {
      participationId: of("Participation"),
      channels: code(z.array(z.enum(PERSONAL_CHANNELS)).max(PERSONAL_CHANNELS.length)),
    },
    {
      key: ["participationId"],
      onlyWithPersonalData: true,
    },
  ),
}
