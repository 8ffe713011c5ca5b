import { writeAudit } from "@/lib/core/audit/store"
import type { OnChange } from "@/lib/core/contracts/change"
import { passingRoles } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { partOf } from "@/lib/core/presence/rules/scope"
import { accept } from "@/lib/kernel/outcome"

const say = wordsOf("minutes")

/** The recorder of a delegation who leaves the event, or that delegation. Somebody of the staff or of the delegation takes over. */
const recorders = passingRoles({
  title: () => say((t) => t("bulletins.title")),
  page: "bulletins",
  holders: async ({ event }, tx) =>
    (await tx.bulletinRecorder.findMany({ where: { group: { eventId: event.id } } })).map((row) => row.participationId),
  async held({ person, scope, others }, { absence }, tx) {
    if (partOf(scope) !== null) return []
    const rows = await tx.bulletinRecorder.findMany({ where: { participationId: person.id }, include: { group: true } })
    return rows
      .filter(({ groupId }) => absence || groupId === person.groupId)
      .map(({ groupId, group }) => ({
        key: groupId,
        name: say((t) => t("bulletins.recorderOf", { delegation: group.name })),
        further: others(null),
        successors: others(null).filter((other) => other.category === "STAFF" || other.groupId === groupId),
      }))
  },
  async pass({ tx, actor, event }, { key: groupId, from, to }) {
    if (!from || !to) return accept(false)
    const passed = await tx.bulletinRecorder.updateMany({
      where: { groupId, participationId: from.id },
      data: { participationId: to.id },
    })
    if (passed.count === 0) return accept(false)
    const { name: title } = await tx.group.findUniqueOrThrow({ where: { id: groupId } })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "bulletin.recorder",
      subject: { kind: "bulletin", id: groupId, title },
      before: { name: from.name },
      after: { name: to.name },
    })
    return accept(true)
  },
})

export const onChange = { recorders } satisfies OnChange
