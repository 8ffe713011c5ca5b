import type { Noun } from "@/lib/core/contracts/noun"
import { noticeChecks } from "./checks"
import { noticeFacts } from "./facts"
import { noticeTables } from "./tables"

export const notices = {
  name: "notices",
  tables: noticeTables,
  checks: [noticeChecks],
  facts: noticeFacts,
  checkOrder: 50,
} satisfies Noun
