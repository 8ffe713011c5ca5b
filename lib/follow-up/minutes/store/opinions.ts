import type { z } from "zod"
import { unitMeant } from "@/lib/core/people/queries/unit-names"
import { openItemIn } from "@/lib/follow-up/follow-up/store/open-item"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { officialDate } from "@/lib/kernel/official/dates"
import { placeIn } from "@/lib/kernel/official/place"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { plannedParts } from "@/lib/session/letters/rules/draft"
import { letterContent } from "@/lib/session/letters/schema"
import { checkPrintable, takeNumber } from "@/lib/session/letters/store/signing"
import { itemsOfOpinions, opinionsOf } from "../queries/opinions"
import { opinionBody, opinionPaper, opinionText } from "../rules/opinion"
import { spokenFormsOf } from "../rules/unit-forms"
import { LONGEST, minutesPath, type opinionSignInput } from "../schema/minutes"
import { itemWords } from "./decisions"
import { maySign } from "./issue"
import { inMinutes } from "./open"

/** A paper names an organ of the issuer's own `place` in full. The office may have it without that place: 县人民政府. */
async function unitOfAddressee(tx: Tx, addressee: string, place: string): Promise<string> {
  for (const form of place && addressee.startsWith(place) ? spokenFormsOf(addressee) : []) {
    const name = await unitMeant(tx, form)
    if ((await tx.unit.count({ where: { name } })) + (await tx.person.count({ where: { unit: name } })) > 0) return name
  }
  return addressee
}

/**
 * 签发 of a 审议意见 from issued minutes, by somebody who wrote none of them. Signed again, it keeps its number. With a supervisor,
 * each addressee gets a follow-up item for its answer, once. Refusals: letter_own,
 * opinion_too_early, changed_meanwhile, opinion_empty, letter_lacks, and those of signing.ts and `openItemIn`.
 */
export const signOpinion = (
  actor: Actor,
  { meetingId, partId, revision, serial, text, supervisorId, ...typed }: z.output<typeof opinionSignInput>,
  now: Date,
): Promise<Outcome<null>> =>
  inMinutes<null>(actor, meetingId, now, maySign, async (pageData) => {
    const { tx, row, event, stage, ground } = pageData
    if (row.authorIds.includes(actorId(actor))) return refuse({ code: "letter_own" })
    if (stage !== "issued") return refuse({ code: "opinion_too_early" })
    const proposed = (await opinionsOf(pageData, tx)).find((opinion) => opinion.partId === partId)
    if (!proposed || row.revision !== revision) return refuse({ code: "changed_meanwhile" })
    const body = text === undefined ? proposed.body : opinionBody(text, proposed.body)
    if (body.length === 0) return refuse({ code: "opinion_empty" })
    const { addressee: addressees, issuer, series, months } = typed
    const [lacking] = Object.entries({ addressees, issuer, series }).filter(([, words]) => words === "")
    if (lacking) return refuse({ code: "letter_lacks", what: lacking[0] })
    const known = { series, number: proposed.signed?.paper.number ?? "" }
    const number = await takeNumber(tx, known, serial, dayOf(now, event.zone))
    if (!number.ok) return number
    const signature = { number: number.value, signedBy: actor.name }
    const paper = opinionPaper({ ...proposed, ...typed, body }, { ...signature, date: officialDate(now, event.zone) })
    const printable = checkPrintable(paper)
    if (!printable.ok) return printable
    const content = letterContent.parse({
      kind: "minutes",
      format: "full",
      title: paper.title.join("").slice(0, LONGEST.title),
      addressees,
      issuer,
      series,
      meetingId,
      planned: plannedParts(ground, meetingId),
      opinion: { partId, months, text: opinionText(body), source: proposed.source },
    })
    const data = { ...signature, signedAt: now, paper, content, authorIds: row.authorIds }
    const letter = await (proposed.signed
      ? tx.letter.update({ where: { id: proposed.signed.id }, data, select: { id: true } })
      : tx.letter.create({ data: { ...data, eventId: event.id }, select: { id: true } }))
    await pageData.audit("sign_opinion", { after: { number: number.value } })
    if (!supervisorId || (await itemsOfOpinions([proposed], tx)).length > 0) return accept(null)
    const units = new Set<string>()
    for (const name of addressees.split(/[、，,；;]/).flatMap((part) => part.trim() || []))
      units.add(await unitOfAddressee(tx, name, placeIn(issuer)))
    for (const unit of units) {
      const draft = {
        ...itemWords(`研究处理对${proposed.report}的审议意见，并向常委会提出书面报告`),
        sourceKind: "opinion",
        sourceId: letter.id,
        sourceText: `审议意见（${number.value}）`,
        sourcePath: `${minutesPath(meetingId)}/issue`,
        unit,
        supervisorId,
        deadline: `${months}个月`,
      } as const
      const item = await openItemIn(tx, actor, draft, now)
      if (!item.ok) return item
    }
    return accept(null)
  })
