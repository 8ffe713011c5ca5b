import type { Say } from "next-intl"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { phrases } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { type DocumentWords, seatWords } from "@/lib/session/documents/rules/paper"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportPaper } from "@/lib/session/documents/schema/report"
import { countPlaces, hasSubstitute, owesName, type PlaceCounts } from "@/lib/workflows/placeholders/rules/count-places"
import type { PlaceRow } from "@/lib/workflows/placeholders/schema/place"
import type { UnitPaper } from "../schema/unit-papers"

export type UnitPaperWords = {
  readonly t: Say<"unitPapers">
  readonly documents: DocumentWords
  readonly locale: Locale
}
type MakeBlocks = (places: readonly PlaceRow[], words: UnitPaperWords) => ReportBlock[]

/** The leaders, then the units, then the observers: units first. Each part keeps the order of the table. */
function leadersFirst(places: readonly PlaceRow[]): PlaceRow[] {
  const part = ({ isUnitPlace, isObserver }: PlaceRow): number =>
    Number(isObserver) * 2 + Number(isUnitPlace !== isObserver)
  return places.toSorted((a, b) => part(a) - part(b))
}

/** The post of the person whom a paper names, or else whom the unit was asked to send. */
const postText = ({ name, post, askedFor, expectedPost }: PlaceRow, shownName: string): string =>
  name === "" ? (shownName && expectedPost) || askedFor : post

const isCounted = ({ present, absent, leave, expected }: PlaceCounts): boolean =>
  present > 0 && present + absent + leave === expected

const substituteText = (place: PlaceRow, { t }: UnitPaperWords): string =>
  hasSubstitute(place) ? t("remark.inPlaceOf", { name: place.inPlaceOf }) : ""

const requestText = ({ request, state }: PlaceRow, { t }: UnitPaperWords): string =>
  request && state !== "present" ? t(`remark.asks.${request.answer}`) : ""

const remarkText = (place: PlaceRow, words: UnitPaperWords, more = ""): string =>
  phrases(
    [
      place.isObserver ? words.t("remark.observer") : "",
      place.isOnline ? words.documents("online") : "",
      place.state === "leave" ? words.t("remark.leave") : "",
      substituteText(place, words),
      requestText(place, words),
      more,
    ],
    words.locale,
  )

const unnamedText = (place: PlaceRow, { t }: UnitPaperWords): string => (owesName(place) ? t("remark.unnamed") : "")

/** A unit that sends apologies without a name excuses the person whom it was asked for. */
const nameIn = ({ name, state, expectedName }: PlaceRow): string => name || (state === "leave" ? expectedName : "")

const attendeeList: MakeBlocks = (places, words) => {
  const { t } = words
  const counts = countPlaces(places)
  const attendance = (place: PlaceRow): string =>
    isCounted(counts) && (place.state === "present" || place.state === "absent")
      ? t(`part.${place.state}`)
      : unnamedText(place, words)
  return [
    { kind: "text", text: t(isCounted(counts) ? "figures.counted" : "figures.replies", counts) },
    reportTable(
      "",
      [
        [t("column.number"), 3],
        [t("column.unit"), 14],
        [t("column.name"), 8],
        [t("column.post"), 14],
        [t("column.remark"), 8],
      ],
      places.map((place, at) => [
        at + 1,
        place.unit,
        nameIn(place),
        postText(place, nameIn(place)),
        remarkText(place, words, attendance(place)),
      ]),
    ),
  ]
}

const signInSheet: MakeBlocks = (places, words) => {
  const { t, documents } = words
  const hasSeats = places.some(({ seat }) => seat !== null)
  return [
    { kind: "text", text: t("figures.expected", countPlaces(places)) },
    reportTable(
      "",
      [
        [t("column.number"), 3],
        [t("column.unit"), 10],
        [t("column.name"), 6, "byHand"],
        [t("column.post"), 8],
        ...(hasSeats ? [[t("column.seat"), 7.5] as const] : []),
        [t("column.signature"), 8, "byHand"],
        [t("column.remark"), 5.5],
      ],
      places.map((place, at) => [
        at + 1,
        place.unit,
        nameIn(place),
        postText(place, nameIn(place)),
        ...(hasSeats ? [place.seat ? seatWords({ t: documents }, place.seat) : ""] : []),
        "",
        remarkText(place, words),
      ]),
      { handwritten: true },
    ),
  ]
}

/** Until heads are counted nobody is absent. The report lists the places that lack a name, and once check-in has begun those not yet there. */
const absenceReport: MakeBlocks = (places, words) => {
  const { t } = words
  const counts = countPlaces(places)
  const missing = isCounted(counts) ? "absent" : counts.present > 0 ? "notYet" : "unnamed"
  const isMissing = (place: PlaceRow): boolean =>
    missing === "unnamed" ? owesName(place) : place.state !== "present" && place.state !== "leave"
  const parts = [
    ["leave", places.filter(({ state }) => state === "leave")],
    [missing, places.filter(isMissing)],
    ["substitute", places.filter(hasSubstitute)],
  ] as const
  const rows = parts.flatMap(([part, own]) =>
    own.map((place) => [
      t(`part.${part}`),
      place.unit,
      place.name || place.expectedName,
      postText(place, place.expectedName),
      phrases(
        [
          substituteText(place, words),
          requestText(place, words),
          part === "absent" || part === "notYet" ? unnamedText(place, words) : place.reason,
        ],
        words.locale,
      ),
    ]),
  )
  return [
    { kind: "text", text: t(isCounted(counts) ? "figures.counted" : "figures.notCounted", counts) },
    reportTable(
      "",
      [
        [t("column.number"), 3],
        [t("column.part"), 6],
        [t("column.unit"), 13],
        [t("column.name"), 7],
        [t("column.post"), 11],
        [t("column.remark"), 7],
      ],
      rows.map((row, at) => [at + 1, ...row]),
    ),
  ]
}

const BLOCKS: Readonly<Record<UnitPaper, MakeBlocks>> = {
  list: attendeeList,
  "sign-in": signInSheet,
  absences: absenceReport,
  reasons: absenceReport,
}

/** A paper of a meeting that is called by unit. `subtitle`: its time and room. */
export const unitPaper = (
  paper: UnitPaper,
  meeting: { readonly title: string; readonly subtitle: string },
  places: readonly PlaceRow[],
  words: UnitPaperWords,
): ReportPaper => ({
  title: words.t(`title.${paper === "reasons" ? "absences" : paper}`, { meeting: meeting.title }),
  subtitle: meeting.subtitle,
  blocks: BLOCKS[paper](leadersFirst(places), words),
  // Words in an alphabet need wider columns, and cannot break anywhere.
  landscape: places.some(({ name, unit }) => isAlphabetic(name || unit)),
  headsSheets: true,
})
