import { expect, it } from "vitest"
import { noticeFacts } from "@/lib/core/notices/facts"

const WHOLE = { meetingId: null, noticeId: null, from: null }
const DECLINED = { ...WHOLE, participationId: "late", answer: "LEAVE", decision: "APPROVED" }

it.each([
  ["a guest without an address", "host", {}, []],
  ["a guest with an email address", "host", { email: "karl@example.org" }, ["late"]],
  ["a guest with a phone number", "host", { phone: "+447700900123" }, ["late"]],
  ["anybody else without an address", null, {}, ["late"]],
  ["a partner at the same address", null, { email: "Ann@example.org" }, [], { partnerId: "host" }],
  ["a partner at another address", null, { email: "karl@example.org" }, ["late"], { partnerId: "host" }],
  ["somebody who has declined", null, {}, [], { answers: [DECLINED] }],
  ["somebody who was mailed their schedule on registering", null, {}, [], { informed: ["late"] }],
])("who lacks a notice: %s", (_, guestOfId, address, never, { partnerId, answers = [], informed = [] } = {}) => {
  const rows = {
    Notice: [{ id: "n", kind: "PUBLISHED", versionId: "v", wantsAnswer: true, createdAt: "2027-01-04T10:00:00Z" }],
    NoticeRecipient: [{ noticeId: "n", participationId: "host", readAt: null }],
    PlanVersion: [{ id: "v", number: 1 }],
    PersonalLink: [],
    Participation: [
      { id: "host", personId: "ann", category: "DEPUTY", guestOfId: null },
      { id: "late", personId: "karl", category: "DEPUTY", guestOfId, partnerId },
    ],
    Person: [
      { id: "ann", email: "ann@example.org", phone: "" },
      { id: "karl", email: "", phone: "", ...address },
    ],
  }
  expect(
    noticeFacts.of(rows, { answers, event: { kind: "SESSION" } }, { refusalsSent: [], informed }).notices.never,
  ).toEqual(never)
})
