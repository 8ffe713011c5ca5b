import { expect, test } from "vitest"
import { joiningAndTexts } from "@/lib/core/meetings/rules/joining-texts"

const LINK = "https://zoom.us/j/86655443322"
const OTHER = "https://zoom.us/j/11122233344"
const invitation = `Tea first.\n${LINK}?pwd=old\nPasscode: 771204`
const stored = { joinUrl: LINK, joinPasscode: "771204", note: "" }

test.each([
  [
    "an invitation in new remarks",
    null,
    { note: invitation },
    { joinUrl: `${LINK}?pwd=old`, joinPasscode: "771204", note: "Tea first." },
  ],
  [
    "an invitation in a description",
    null,
    { note: "", description: invitation },
    { joinPasscode: "771204", description: "Tea first." },
  ],
  [
    "a new passcode in the remarks",
    stored,
    { note: "Passcode: 335599" },
    { joinUrl: LINK, joinPasscode: "335599", note: "" },
  ],
  [
    "a new passcode beside remarks with the old one",
    { note: invitation },
    { note: invitation, joinUrl: LINK, joinPasscode: "335599" },
    { joinUrl: LINK, joinPasscode: "335599", note: "Tea first." },
  ],
  ["the link of another meeting", stored, { note: `Overflow: ${OTHER}` }, { ...stored, note: `Overflow: ${OTHER}` }],
  ["remarks without a link", null, { note: "Password: 1234" }, { joinPasscode: "", note: "Password: 1234" }],
])("%s", (_, before, edit, expected) => {
  expect(joiningAndTexts(before, edit)).toMatchObject(expected)
})
