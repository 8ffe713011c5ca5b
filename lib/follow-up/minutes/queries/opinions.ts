import { itemsWhere } from "@/lib/follow-up/follow-up/queries/items"
import type { Item } from "@/lib/follow-up/follow-up/schema/item"
import type { Letter } from "@/lib/generated/prisma/client"
import { fingerprint } from "@/lib/kernel/fingerprint"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import { placeIn } from "@/lib/kernel/official/place"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { letterContent } from "@/lib/session/letters/schema"
import { anyPaper, type LetterPaper } from "@/lib/session/letters/schema/paper"
import { seriesBeside } from "../rules/letterhead"
import {
  asOpinion,
  type Opinion,
  opinionBody,
  opinionPaper,
  opinionText,
  reportHeardIn,
  reportingOrgan,
} from "../rules/opinion"
import { outsidersAt } from "../rules/outsiders"
import { itemBody } from "../rules/paper"
import { minutesPath } from "../schema/minutes"
import type { MinutesPageData } from "./minutes"

/** Local rules set the time for the answer. This is the usual one. */
const USUAL_MONTHS = 3

/** `isStale`: the minutes no longer say what was signed. */
type SignedOpinion = {
  readonly id: string
  readonly signedAt: Date
  readonly paper: LetterPaper
  readonly isStale: boolean
}
/** `leftOut`: the reporter and the observers whose words the record has and the opinion has not. `source`: a fingerprint of the text that the minutes give. */
type OpinionOfItem = Opinion & { readonly partId: string; readonly leftOut: readonly string[]; readonly source: string }
export type ProposedOpinion = OpinionOfItem & { readonly signed: SignedOpinion | null }

const OF_OPINION = { content: { path: ["opinion", "months"], gte: 1 } }

/** An opinion with what was typed and frozen at its signature, if it has one. */
function asSigned(proposed: OpinionOfItem, letters: readonly Letter[]): ProposedOpinion {
  const letter = letters.find(({ content }) => letterContent.parse(content).opinion?.partId === proposed.partId)
  if (!letter?.signedAt) return { ...proposed, signed: null }
  const { addressees: addressee, issuer, series, opinion } = letterContent.parse(letter.content)
  const typed = { ...proposed, addressee, issuer, series, months: opinion?.months ?? proposed.months }
  const paper = anyPaper.open(letter.paper)
  const now = opinionPaper(typed, pick(paper, ["number", "signedBy", "date"]))
  const isStale = opinion?.source
    ? opinion.source !== proposed.source
    : !isSame([now.body, now.tables], [paper.body, paper.tables])
  const body = opinion?.text && !isStale ? opinionBody(opinion.text, proposed.body) : proposed.body
  return { ...typed, body, signed: { id: letter.id, signedAt: letter.signedAt, paper, isStale } }
}

/** The 审议意见 on each report that a standing committee has heard, as the minutes give it. Other bodies issue none. */
export async function opinionsOf(pageData: MinutesPageData, tx: Tx = db()): Promise<ProposedOpinion[]> {
  const { meeting, event, written, day, ground, speakers } = pageData
  const body = await tx.body.findFirst({ where: { events: { some: { id: event.id } } } })
  const isStanding =
    meeting.kind === "STANDING_COMMITTEE" ||
    (body ? body.kind === "standing" : /(?:常委会|常务委员会)(?:第.{1,6}次)?会议/.test(meeting.title))
  if (!isStanding) return []
  const place = [written.head.issuer, event.title, body?.name ?? ""].map(placeIn).find(Boolean) ?? ""
  const letters = await tx.letter.findMany({ where: { eventId: event.id, signedAt: { not: null }, ...OF_OPINION } })
  const latest = await tx.letter.findFirst({ where: OF_OPINION, orderBy: { id: "desc" }, select: { content: true } })
  const series = latest ? letterContent.parse(latest.content).series : seriesBeside(written.head.series, "审")
  return written.items.flatMap((item) => {
    const report = reportHeardIn(item.title)
    if (!report) return []
    const speaker = meeting.agenda.find(({ title }) => title === item.agendaTitle)?.speaker ?? ""
    const { participants } = ground.plan
    const outsidersIn = outsidersAt({
      participants,
      speakers,
      lists: written.head,
      reporter: speaker,
      eventTitle: event.title,
    })
    const decided = itemBody({ ...item, blocks: item.blocks.filter(({ kind }) => kind === "decision") }, "prose")
    const words = asOpinion(
      itemBody(item, "prose"),
      speakers,
      outsidersIn,
      decided.map(({ text }) => text),
    )
    const proposed = {
      partId: item.id,
      report,
      meeting: meeting.title,
      heldOn: day,
      series,
      addressee: reportingOrgan(report, speaker, place),
      issuer: place && `${place}人大常委会`,
      months: USUAL_MONTHS,
      ...words,
      source: fingerprint(opinionText(words.body)),
    }
    return asSigned(proposed, letters)
  })
}

/** The items that wait for the answers to these opinions. The `sourceId` of each is the id of the signed paper. */
export const itemsOfOpinions = (opinions: readonly ProposedOpinion[], tx: Tx = db()): Promise<Item[]> =>
  itemsWhere(tx, {
    sourceKind: "opinion",
    sourceId: { in: opinions.flatMap(({ signed }) => signed?.id ?? []) },
    state: { not: "withdrawn" },
  })

export function opinionGaps({ addressee, issuer, body }: Opinion, meetingId: string): PaperGap[] {
  const t = wordsFor("zh-CN", "minutes.opinion")
  const path = minutesPath(meetingId)
  return [
    { isThere: body.length > 0, sentence: t("noText"), href: path },
    { isThere: addressee !== "", sentence: t("noAddressee"), href: `${path}/issue#opinions` },
    { isThere: issuer !== "", sentence: t("noIssuer"), href: `${path}/issue#opinions` },
  ]
    .filter(({ isThere }) => !isThere)
    .map(({ sentence, href }) => ({ sentence, href }))
}
