import { writeAudit } from "@/lib/core/audit/store"
import type { OnChange } from "@/lib/core/contracts/change"
import { passingRoles } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { accept } from "@/lib/kernel/outcome"
import { unitAgentsOf } from "../queries/units"
import { unitsOfPerson } from "../rules/replies"

const say = wordsOf("unitReceipts")

/**
 * Who acts for a unit is replaced when they are away for the whole event, or leave the delegation that it is: by a colleague, or by
 * somebody of the unit.
 */
const agents = passingRoles({
  title: () => say((t) => t("onChange.title")),
  page: "notices/units",
  holders: async ({ event }, tx) => (await unitAgentsOf(event.id, tx)).map(({ participationId }) => participationId),
  async held({ person, substitute, covers, others }, { event, absence }, tx) {
    const own = (await unitAgentsOf(event.id, tx)).filter(({ participationId }) => participationId === person.id)
    const lost = own.filter(({ unit }) => (absence ? covers(null) : unit === person.groupName))
    return lost.map(({ unit, role }) => {
      const people = others(null)
      const colleagues = role === "liaison" && person.category === "STAFF"
      const staff = colleagues ? people.filter(({ category }) => category === "STAFF") : []
      return {
        key: `${role} ${unit}`,
        name: say((t) =>
          t("onChange.role", { unit, role: t(role === "liaison" ? "roles.liaison" : "roles.approver") }),
        ),
        further: people,
        successors: [
          ...new Set([
            ...staff,
            ...people.filter((other) => other === substitute || unitsOfPerson(other).includes(unit)),
          ]),
        ],
      }
    })
  },
  async pass({ tx, actor, event: { id: eventId } }, { key, from, to }) {
    const [role = "", ...words] = key.split(" ")
    const unit = words.join(" ")
    const where = { eventId, unit, role, participationId: from?.id }
    const { count } = await tx.unitAgent.updateMany({ where, data: { participationId: to?.id } })
    const subject = { kind: "group", id: eventId, title: unit }
    if (count > 0) await writeAudit(tx, actor, { eventId, action: `unit.${role}`, subject, after: { name: to?.name } })
    return accept(count > 0)
  },
})

export const onChange = { agents } satisfies OnChange
