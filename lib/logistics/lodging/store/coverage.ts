import type { EventState } from "@/lib/core/contracts/change"
import type { CoverageColumn, CoverageInput, Covered } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { LodgingPart } from "../facts"
import { misfitsIn } from "../queries/page-data"
import { choiceWords } from "../rules/choice-words"
import { fittingOf, misfitsOf } from "../rules/misfits"
import { type Choice, choicesFor } from "../rules/propose"
import { lacking, leftBehind, releasesOf, type Situation, situationOf, tonightOf } from "../rules/situation"
import { writeFitted } from "./fit-nights"
import { type OpenLodging, openLodging } from "./open"
import { writeStays } from "./write"

const say = wordsOf("lodging")
const MORE_NIGHTS = "nights"

function choicesOf(situation: Situation, id: string): Choice[] {
  const { wanted, lack } = situation.lodgers.get(id) ?? {}
  const found = wanted && lack ? choicesFor(situation, wanted) : []
  return Array.isArray(found) ? found : []
}

function read({ event, locale, now, day }: CoverageInput, facts: LodgingPart & EventState): Covered {
  const { lodging, participants } = facts
  const t = wordsFor(locale, "lodging")
  const situation = situationOf(lodging, participants, tonightOf(now, event.zone))
  const { lodgers } = situation
  const holes = new Set(lacking(situation).map(({ person }) => person.id))
  const shown = day && dayOf(fromMinutes(day.from), event.zone)
  const { missing } = misfitsOf(situation, event, facts, toMinutes(now))
  const behind = leftBehind(situation, missing)
  const short = new Map(missing.map((misfit) => [misfit.lodger.person.id, misfit]))
  const isShort = (id: string): boolean =>
    short.get(id)?.meetings.some((meeting) => !shown || meeting.day === shown) ?? false
  const numbers = new Map(lodging.rooms.map(({ id, number }) => [id, number]))
  return {
    coverOf(id) {
      if (isShort(id)) return "hole"
      const { wanted, stay } = lodgers.get(id) ?? {}
      if (!wanted || (shown && (shown < wanted.arrivesOn || shown > wanted.leavesOn))) return "none"
      return holes.has(id) ? "hole" : stay ? "has" : "none"
    },
    textOf(id) {
      if (isShort(id) && !holes.has(id)) return t("cover.short")
      const stay = lodgers.get(id)?.stay
      return holes.has(id) ? t(stay ? "cover.unsuited" : "cover.noBed") : (numbers.get(stay?.roomId ?? "") ?? "")
    },
    fillings(id) {
      const guest = lodgers.get(id)?.wanted
      if (!guest) return []
      const misfit = short.get(id)
      if (misfit && !holes.has(id)) {
        const { nights } = fittingOf([misfit])
        return [{ key: MORE_NIGHTS, words: say((own) => own("cover.moreNights", { nights, ...misfit.nights })) }]
      }
      const choices = choicesOf(situation, id)
      if (choices.length === 0 && !guest.sex && !guest.single) {
        const words = say((own) => own("shortage", { code: "no_sex", night: "" }))
        return [{ key: "sex", words, href: `/events/${event.id}/people/${id}` }]
      }
      return choices.map((choice) => {
        const { place, because } = choiceWords(lodging, situation, guest, choice)
        return { key: choice.key, words: say(place), because: say(because), fen: choice.fen }
      })
    },
    ...(behind.length > 0 && {
      leftBehind: {
        ids: behind.map(({ person }) => person.id),
        text: t("cover.leftBehind", {
          count: behind.length,
          nights: behind.reduce((sum, { spare }) => sum + spare, 0),
        }),
      },
    }),
  }
}

/** The person is told that they have these nights, so they are added only where their room serves. Refuses nights_need_room. */
async function addNights(before: OpenLodging, id: string): Promise<Outcome<unknown>> {
  const own = (await misfitsIn(before, before.now, before.tx)).missing.filter(({ lodger }) => lodger.person.id === id)
  const written = own.length > 0 ? await writeFitted(before, own) : refuse({ code: "changed_meanwhile" })
  if (!written.ok) return written
  const open = await openLodging(before)
  if (!open.situation.lodgers.get(id)?.lack) return written
  return refuse({ code: "nights_need_room" })
}

const beds: CoverageColumn = {
  key: "bed",
  order: 60,
  area: "logistics",
  page: "lodging",
  label: (locale) => wordsFor(locale, "lodging")("title"),
  read,
  async fill(writing, id, key) {
    const open = await openLodging(writing)
    if (key === MORE_NIGHTS) return addNights(open, id)
    const choice = choicesOf(open.situation, id).find((offered) => offered.key === key)
    return choice ? writeStays(open, choice.changes) : refuse({ code: "changed_meanwhile" })
  },
  async release(writing, ids) {
    const open = await openLodging(writing)
    return writeStays(
      open,
      releasesOf(leftBehind(open.situation).filter(({ person }) => ids.includes(person.id))),
      "days",
    )
  },
}

export const coverage = [beds]
