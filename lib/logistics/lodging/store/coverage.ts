import type { CoverageColumn, CoverageInput, Covered } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import { fromMinutes } from "@/lib/kernel/interval"
import { refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { LodgingPart, PeoplePart } from "../facts"
import { choiceWords } from "../rules/choice-words"
import { type Choice, choicesFor } from "../rules/propose"
import { lacking, leftBehind, releasesOf, type Situation, situationOf, tonightOf } from "../rules/situation"
import { openLodging } from "./open"
import { writeStays } from "./write"

const say = wordsOf("lodging")

function choicesOf(situation: Situation, id: string): Choice[] {
  const { wanted, lack } = situation.lodgers.get(id) ?? {}
  const found = wanted && lack ? choicesFor(situation, wanted) : []
  return Array.isArray(found) ? found : []
}

function read(
  { event, locale, now, day }: CoverageInput,
  { lodging, participants }: LodgingPart & PeoplePart,
): Covered {
  const t = wordsFor(locale, "lodging")
  const situation = situationOf(lodging, participants, tonightOf(now, event.zone))
  const { lodgers } = situation
  const holes = new Set(lacking(situation).map(({ person }) => person.id))
  const behind = leftBehind(situation)
  const shown = day && dayOf(fromMinutes(day.from), event.zone)
  const numbers = new Map(lodging.rooms.map(({ id, number }) => [id, number]))
  return {
    coverOf(id) {
      const { wanted, stay } = lodgers.get(id) ?? {}
      if (!wanted || (shown && (shown < wanted.arrivesOn || shown > wanted.leavesOn))) return "none"
      return holes.has(id) ? "hole" : stay ? "has" : "none"
    },
    textOf(id) {
      const stay = lodgers.get(id)?.stay
      return holes.has(id) ? t(stay ? "cover.unsuited" : "cover.noBed") : (numbers.get(stay?.roomId ?? "") ?? "")
    },
    fillings(id) {
      const guest = lodgers.get(id)?.wanted
      if (!guest) return []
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

const beds: CoverageColumn = {
  key: "bed",
  order: 60,
  area: "logistics",
  page: "lodging",
  label: (locale) => wordsFor(locale, "lodging")("title"),
  read,
  async fill(writing, id, key) {
    const open = await openLodging(writing)
    const choice = choicesOf(open.situation, id).find((offered) => offered.key === key)
    return choice ? writeStays(open, choice.changes) : refuse({ code: "changed_meanwhile" })
  },
  async release(writing, ids) {
    const open = await openLodging(writing)
    return writeStays(open, releasesOf(leftBehind(open.situation).filter(({ person }) => ids.includes(person.id))))
  },
}

export const coverage = [beds]
