import type { Noun } from "@/lib/nouns/schema"
import { invitationTables } from "./tables"

export const invitations = {
  name: "invitations",
  tables: invitationTables,
} satisfies Noun
