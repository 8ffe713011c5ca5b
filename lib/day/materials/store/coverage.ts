import type { EventState, Writing } from "@/lib/core/contracts/change"
import type { Cover, CoverageColumn } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { overlaps, toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { accept, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import type { MaterialPart } from "../checks"
import { materialsOf } from "../queries/materials"
import { hasReached, materialStateOf } from "../rules/standing"
import { type Calendar, isPast, timeInUse } from "../rules/times"
import { labelOf } from "../rules/words"
import type { Material } from "../schema"
import { release, supply } from "./holders"

const say = wordsOf("materials")

/** For each paper: who needs it, who has it, and whom the office can give it at once. Nobody is owed the paper of a past meeting, but one that never went out stays open. */
function papersOf(materials: readonly Material[], context: EventState & Calendar, now: Date) {
  return materials.map((material) => {
    const { due, holdings, lacking, outdated, leftOver } = materialStateOf(material, context)
    const isOver = isPast(material, context, toMinutes(now))
    const unsent = new Set(material.copies.filter(({ outAt }) => outAt === null).map(({ holderId }) => holderId))
    const has = (id: string): boolean =>
      material.form === "screen" ? material.state === "handedOut" : holdings.get(id) === material.version
    const isBehind = hasReached(material, "handedOut")
    return {
      material,
      due: new Set(isOver && isBehind ? due.filter(has) : due),
      has: (id: string): boolean => has(id) && (isBehind || !unsent.has(id)),
      owed: new Set(isOver ? [] : [...lacking, ...(isBehind ? outdated : [])]),
      leftOver:
        (timeInUse(material, context)?.[material.meetingId ? "from" : "to"] ?? Infinity) > toMinutes(now)
          ? leftOver
          : [],
    }
  })
}

const papersIn = async ({ tx, event, now }: Writing) =>
  papersOf(await materialsOf(event.id, tx), { ...(await stateOfEvent(event.id, tx)), event }, now)

const column: CoverageColumn = {
  key: "materials",
  order: 80,
  area: "materials",
  page: "materials",
  label: (locale) => wordsFor(locale, "materials")("title"),
  read({ event, locale, now, day }, { materials, plan, presence }: MaterialPart) {
    const t = wordsFor(locale, "materials")
    const context = { ...plan, presence, event }
    const all = papersOf(materials, context, now)
    const shown = all.filter(({ material }) => {
      const time = timeInUse(material, context)
      return day === null || (time !== null && overlaps(time, day))
    })
    const ownOf = (id: string) => shown.filter(({ due }) => due.has(id))
    const leftOver = shown.flatMap((paper) => paper.leftOver)
    return {
      coverOf(id): Cover {
        const own = ownOf(id)
        if (own.length === 0) return "none"
        return own.some(({ owed }) => owed.has(id)) ? "hole" : own.every(({ has }) => has(id)) ? "has" : "waiting"
      },
      textOf(id) {
        const own = ownOf(id)
        return own.length === 0
          ? ""
          : t("coverage.cell", { has: own.filter(({ has }) => has(id)).length, count: own.length })
      },
      fillings(id) {
        const owed = all.filter((paper) => paper.owed.has(id)).map(({ material }) => material)
        const words = say((own) => own("coverage.supply", { count: owed.length }))
        const because = say((own, language) =>
          own("coverage.because", {
            titles: listed(
              owed.map((material) => labelOf(material)),
              language,
            ),
          }),
        )
        return owed.length === 0 ? [] : [{ key: "supply", words, because }]
      },
      leftBehind:
        leftOver.length > 0
          ? { ids: [...new Set(leftOver)], text: t("coverage.leftOver", { count: leftOver.length }) }
          : undefined,
    }
  },
  async fill(writing, id) {
    const owed = (await papersIn(writing)).filter((paper) => paper.owed.has(id))
    if (owed.length === 0) return refuse({ code: "changed_meanwhile" })
    for (const { material } of owed) await supply({ ...writing, material }, [id])
    return accept(null)
  },
  async release(writing, ids) {
    for (const { material, leftOver } of await papersIn(writing))
      await release(
        { ...writing, material },
        leftOver.filter((id) => ids.includes(id)),
      )
    return accept(null)
  },
}

export const coverage: readonly CoverageColumn[] = [column]
