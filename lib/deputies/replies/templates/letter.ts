import { unitWithPlace } from "@/lib/follow-up/minutes/rules/letterhead"
import { listed } from "@/lib/kernel/listed"
import { officialDay } from "@/lib/kernel/official/dates"
import { paragraphsOf, withFullStop } from "@/lib/kernel/official/text"
import { titleLines } from "@/lib/kernel/official/title"
import type { LetterPaper } from "@/lib/session/letters/schema/paper"
import { letterDay } from "../rules/corrected"
import { namesDay, promiseSaid, typedLetter } from "../rules/typed-letter"
import { numberText, type ReplyWords } from "../rules/words"
import type { Handling, Reply, ReplyPromise } from "../schema/handling"
import { RATINGS } from "../schema/kinds"

/** What a letter says of a reply, which need not be stored yet. */
type WrittenReply = Pick<
  Reply,
  "round" | "unitName" | "text" | "replyClass" | "number" | "signedBy" | "contact" | "answeredOn" | "correctedOn"
> & {
  readonly promise: Pick<ReplyPromise, "text" | "promisedBy"> | null
}

/** The form on which the first signer rates the reply. */
function ratingForm({ item }: Handling, reply: WrittenReply, { t }: ReplyWords): LetterPaper["tables"][number] {
  const boxes = RATINGS.map((rating) => `□ ${t(`ratings.${rating}`)}`).join("\u3000\u3000")
  return {
    title: t("letter.form"),
    landscape: false,
    columns: [
      { header: t("fields.number"), width: 1 },
      { header: numberText(item.number, t), width: 3 },
    ],
    rows: [
      [t("fields.title"), item.title],
      [t("unit"), reply.unitName],
      [t("fields.firstSigner"), item.signers[0]?.name ?? ""],
      [t("rating.attitude"), boxes],
      [t("rating.result"), boxes],
      [t("rating.reason"), "\n".repeat(6)],
    ],
    foot: `${t("letter.signature")}${"\u3000".repeat(14)}${t("letter.date")}`,
  }
}

/** What the typed paragraphs do not say of a promise. */
function promiseText(
  { text, promisedBy }: NonNullable<WrittenReply["promise"]>,
  paragraphs: readonly string[],
  writtenOn: string,
  { t }: ReplyWords,
): string {
  const covered = promiseSaid(paragraphs, text, promisedBy)
  const day = officialDay(promisedBy)
  if (namesDay(text, promisedBy, writtenOn))
    return covered === "nothing" ? t("letter.promiseDated", { text: withFullStop(text) }) : ""
  if (covered === "nothing") return t("letter.promise", { text: withFullStop(text), day })
  return covered === "words" ? t("letter.promiseDay", { day }) : ""
}

/** 答复函 in the letter format of GB/T 9704, with its class at the top right. `words` are in the language of official papers. */
export function replyLetter(handling: Handling, reply: WrittenReply, office: string, words: ReplyWords): LetterPaper {
  const { t, locale } = words
  const { item } = handling
  const { promise, replyClass, round } = reply
  const kind = t(`kinds.${item.kind}`)
  const issuer = unitWithPlace(reply.unitName, office)
  const deputies = item.signers.map(({ name }) => name)
  const typed = typedLetter(reply.text, reply.unitName, deputies[0] ?? "")
  const day = letterDay(reply)
  const paragraphs = [
    typed.opens ? "" : t("letter.opening", { count: deputies.length, title: item.title, round }),
    ...typed.text,
    promise ? promiseText(promise, typed.text, day, words) : "",
    day === reply.answeredOn ? "" : t("letter.corrected", { day: officialDay(reply.answeredOn) }),
    ...(typed.hasThanked ? typed.thanks : [t("letter.closing", { count: deputies.length })]),
  ]
  const title = t("letter.title", { session: item.intakeTitle, number: numberText(item.number, t), kind, round })
  return {
    format: "letter",
    issuer,
    addressees: t("letter.addressees", { names: listed(deputies, locale) }),
    contact: [
      t("letter.signedBy", { name: reply.signedBy }),
      reply.contact && t("letter.contact", { contact: reply.contact }),
    ]
      .filter(Boolean)
      .join("\u3000"),
    copiesTo: office,
    sealed: true,
    number: [reply.number, replyClass && t("letter.class", { letter: replyClass })].filter(Boolean).join("\u3000"),
    signedBy: reply.signedBy,
    date: officialDay(day),
    title: titleLines(title),
    body: paragraphs.flatMap(paragraphsOf),
    tables: [ratingForm(handling, reply, words)],
    files: [],
  }
}
