import type { Noun } from "@/lib/nouns/schema"
import { replyTables } from "./tables"

export const replies = {
  name: "replies",
  tables: replyTables,
  waiting: () => import("./queries/waiting"),
  personLines: () => import("./queries/person-lines"),
  archive: () => import("./store/archive"),
} satisfies Noun
