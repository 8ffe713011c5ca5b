import type { Noun } from "@/lib/nouns/schema"
import { noticeChecks } from "./checks"
import { noticeFacts } from "./facts"
import { noticeTables } from "./tables"

export const notices = {
  name: "notices",
  coverage: () => import("./queries/coverage"),
  meetingLines: () => import("./queries/meeting-lines"),
  tables: noticeTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [noticeChecks],
  facts: { ...noticeFacts, installation: () => import("./queries/refusals-sent") },
  checkOrder: 50,
  jobs: () => import("./store/jobs"),
  waiting: () => import("./queries/waiting"),
  personLines: () => import("./queries/person-lines"),
} satisfies Noun
