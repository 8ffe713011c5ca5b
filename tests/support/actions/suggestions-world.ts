import { enterItems } from "@/lib/deputies/suggestions/store/enter"
import { db } from "@/lib/platform/db"

const id = (n: number): string => `00000000-0000-7000-8000-${String(5400 + n).padStart(12, "0")}`

/** An intake with two accepted suggestions and an accepted motion, and one without items. */
export const SUGGESTIONS = { intakeId: id(1), emptyIntakeId: id(2), itemId: id(3), otherId: id(4), motionId: id(5) }

type Signer = { personId: string; name: string }

export async function makeSuggestionsWorld(userId: string, eventId: string, signer: Signer): Promise<void> {
  const { intakeId, emptyIntakeId, itemId, otherId, motionId } = SUGGESTIONS
  await db().suggestionDesk.upsert({ where: { id: "office" }, create: { id: "office", userIds: [userId] }, update: {} })
  await db().suggestionIntake.createMany({
    data: [
      { id: intakeId, title: "第二次会议", year: 2027, kind: "session", eventId },
      { id: emptyIntakeId, title: "2019年", year: 2019, kind: "ledger" },
    ],
  })
  const common = {
    intakeId,
    signers: [signer],
    handedInAt: new Date("2020-01-01"),
    handedOverOn: "",
    units: [],
    isOpen: true,
  }
  for (const [at, id] of [itemId, otherId, motionId].entries()) {
    const kind = id === motionId ? "motion" : "suggestion"
    const text = { title: `关于修路的建议${at}`, grounds: "路面破损。", plan: "重新铺设。" }
    const [made] = await enterItems(db(), "经办人", [{ ...common, kind, number: String(at + 1), text }])
    await db().suggestion.update({ where: { id: made?.id }, data: { id } })
  }
}
