import { describe, expect, it } from "vitest"
import { decideAnswer, type Receipt } from "@/lib/core/presence/rules/answer"

const blank: Receipt = {
  answer: "NONE",
  reason: "",
  substituteName: "",
  substitutePost: "",
  substitutePhone: "",
  decision: null,
}
const input = { reason: "", substituteName: "", substitutePost: "", substitutePhone: "" }

describe("an answer", () => {
  it("attending needs no decision, leave and substitutes wait for one", () => {
    expect(decideAnswer(blank, { ...input, answer: "ATTEND" }, "DEPUTY")).toMatchObject({
      value: { receipt: { decision: null }, changed: true },
    })
    expect(decideAnswer(blank, { ...input, answer: "LEAVE", reason: "住院" }, "DEPUTY")).toMatchObject({
      value: { receipt: { decision: "PENDING" } },
    })
  })
  it("changes from approved leave to attending, and forgets the reason", () => {
    const leave: Receipt = { ...blank, answer: "LEAVE", reason: "住院", decision: "APPROVED" }
    expect(decideAnswer(leave, { ...input, answer: "ATTEND", reason: "住院" }, "DEPUTY")).toMatchObject({
      value: { receipt: { answer: "ATTEND", reason: "", decision: null }, changed: true },
    })
  })
  it("another reason is another request, and so is asking again after a refusal; a double tap is not", () => {
    const leave: Receipt = { ...blank, answer: "LEAVE", reason: "住院", decision: "REFUSED" }
    expect(decideAnswer(leave, { ...input, answer: "LEAVE", reason: "出国" }, "DEPUTY")).toMatchObject({
      value: { receipt: { decision: "PENDING" }, changed: true },
    })
    expect(decideAnswer(leave, { ...input, answer: "LEAVE", reason: "住院" }, "DEPUTY")).toMatchObject({
      value: { receipt: { decision: "PENDING" }, changed: true },
    })
    expect(
      decideAnswer({ ...leave, decision: "APPROVED" }, { ...input, answer: "LEAVE", reason: "住院" }, "DEPUTY"),
    ).toMatchObject({
      value: { receipt: { decision: "APPROVED" }, changed: false },
    })
  })
  it.each([
    ["ordinary", "Ann", "", "Vegan", false],
    ["ordinary", "Ann", "No nuts", "No nuts", true],
    ["ordinary", "Bob", "", "", true],
    ["congress", "Bob", "No nuts", undefined, true],
  ])(
    "%s event: after vegan Ann, %s with diet '%s' is stored with '%s'",
    (eventType, substituteName, substituteDiet, stored, changed) => {
      const ann = {
        ...blank,
        answer: "SUBSTITUTE",
        substituteName: "Ann",
        substitutePost: "Clerk",
        substituteDiet: "Vegan",
      } as const
      const event = { kind: "session", bodyId: null, settings: { eventType } }
      const result = decideAnswer(ann, { ...ann, substituteName, substituteDiet }, "OBSERVER", event)
      expect(result.ok && [result.value.receipt.substituteDiet, result.value.changed]).toEqual([stored, changed])
    },
  )
  it("a mandate cannot be passed on; others are represented by somebody with a name and a post", () => {
    const zhou = { ...input, answer: "SUBSTITUTE" as const, substituteName: "周正", substitutePost: "副镇长" }
    expect(decideAnswer(blank, zhou, "DEPUTY")).toMatchObject({ refusal: { code: "deputies_attend_in_person" } })
    expect(decideAnswer(blank, zhou, "OBSERVER")).toMatchObject({ value: { receipt: { decision: "PENDING" } } })
    expect(decideAnswer(blank, { ...zhou, substitutePost: "" }, "OBSERVER")).toMatchObject({
      refusal: { code: "substitute_needs_name" },
    })
  })
})
