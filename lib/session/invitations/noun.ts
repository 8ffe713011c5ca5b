import type { Noun } from "@/lib/core/contracts/noun"
import { invitationTables } from "./tables"

export const invitations = {
  name: "invitations",
  tables: invitationTables,
} satisfies Noun
