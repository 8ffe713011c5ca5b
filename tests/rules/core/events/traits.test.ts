import { expect, test } from "vitest"
import { listedNames } from "@/lib/core/people/rules/display-names"
import { readDiet } from "@/lib/core/people/rules/import/cells"
import { DEFAULT_PROFILE } from "@/lib/kernel/office-profile"
import { setName } from "@/lib/session/documents/rules/chart/names"
import { fitCard } from "@/lib/session/documents/rules/fit"
import { usualProof } from "@/lib/session/tasks/rules/task"
import { CHINESE_COMPANY, pretendProfile } from "@/tests/support/office-profile"

const person = { id: "a", name: "马兰", sex: "FEMALE", ethnicity: "回族", groupShortName: "", unit: "" } as const

test.each([
  ["ordinary", DEFAULT_PROFILE, ["清真，花生严重过敏", "马兰", false, false, "tick"]],
  ["congress", CHINESE_COMPANY, ["halal", "马兰（女，回族）", true, true, "words"]],
] as const)("an event of the type %s keeps its rules in another kind of office", (assembly, profile, expected) => {
  pretendProfile(profile)
  expect([
    readDiet("清真，花生严重过敏", () => {}, assembly),
    listedNames([person], { assembly }).get("a"),
    fitCard("Alexandra Featherstonehaugh", undefined, assembly).scale < 0.99,
    setName("Margaret Thompson", { width: 15, height: 15 }, 20, assembly).narrow < 0.99,
    usualProof(assembly),
  ]).toEqual(expected)
})
