import { expect, it } from "vitest"
import { noticeFacts } from "@/lib/core/notices/facts"

it.each([
  ["a guest without an address", "host", {}, []],
  ["a guest with an email address", "host", { email: "karl@example.org" }, ["late"]],
  ["a guest with a phone number", "host", { phone: "+447700900123" }, ["late"]],
  ["anybody else without an address", null, {}, ["late"]],
])("who lacks a notice: %s", (_, guestOfId, address, never) => {
  const rows = {
    Notice: [{ id: "n", kind: "PUBLISHED", versionId: "v", wantsAnswer: true, createdAt: "2027-01-04T10:00:00Z" }],
    NoticeRecipient: [{ noticeId: "n", participationId: "host", readAt: null }],
    PlanVersion: [{ id: "v", number: 1 }],
    PersonalLink: [],
    Participation: [
      { id: "host", personId: "ann", category: "DEPUTY", guestOfId: null },
      { id: "late", personId: "karl", category: "DEPUTY", guestOfId },
    ],
    Person: [
      { id: "ann", email: "ann@example.org", phone: "" },
      { id: "karl", email: "", phone: "", ...address },
    ],
  }
  expect(noticeFacts.of(rows, { answers: [], event: { kind: "SESSION" } }).notices.never).toEqual(never)
})
