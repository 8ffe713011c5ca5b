import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { withdrawAbout } from "@/lib/core/notices/store/withdraw"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { Words } from "../rules/words"
import type { Item, Signer } from "../schema/item"

type Moment = { readonly tx: Tx; readonly now: Date }
type News = {
  readonly item: Pick<Item, "intake" | "text">
  readonly signers: readonly Pick<Signer, "personId">[]
  readonly sentence: (words: Words) => string
  readonly about?: string
  readonly until?: number
}

/**
 * Puts one message for each signer into the outbox, with the address of their own page. Each line names its item and the title names
 * none, because a person's messages are joined on their home and on the list 待通知.
 */
async function tellNews({ tx, now }: Moment, news: readonly News[]): Promise<void> {
  const topic = wordsFor(officeLocale(), "suggestions")("title")
  for (const [eventId, some] of groupedBy(news, ({ item }) => item.intake.eventId)) {
    const addressed = some.flatMap((line) =>
      line.signers.flatMap(({ personId }) => (personId ? { ...line, personId } : [])),
    )
    const byPerson = groupedBy(addressed, ({ personId }) => personId)
    const words = (locale: Locale, personId: string) => {
      const t = wordsFor(locale, "suggestions")
      const own = byPerson.get(personId) ?? []
      const lines = own.map(({ item, sentence }) =>
        t("mail.line", { title: item.text.title || t("untitled"), news: sentence({ t, locale }) }),
      )
      return {
        title: t("mail.title"),
        body: "",
        lines,
        about: own.map(({ about }) => about),
        until: own.map(({ until }) => until),
      }
    }
    await tellPersons(tx, { noun: "suggestions", topic, personIds: [...byPerson.keys()], words, eventId }, now)
  }
}

/** What news of an item's state is about. It ends with that state. */
export const aboutState = ({ id }: Pick<Item, "id">): string => `state ${id}`

/** Tells these signers one sentence about an item. */
export const tellSigners = (
  moment: Moment,
  item: News["item"],
  signers: News["signers"],
  sentence: News["sentence"],
  about?: string,
): Promise<void> => tellNews(moment, [{ item, signers, sentence, about }])

/** Tells the first signers of items, in one round, of a step that was taken on all of them. */
export const tellFirstSigners = (
  moment: Moment,
  items: readonly Item[],
  sentence: (words: Words, item: Item) => string,
): Promise<void> =>
  tellNews(
    moment,
    items.map((item) => ({
      item,
      signers: item.signers.slice(0, 1),
      sentence: (words) => sentence(words, item),
      about: aboutState(item),
    })),
  )

const callAbout = (itemId: string): string => `sign ${itemId}`

/** Asks these signers for their signature. The call to sign a motion ends with the deadline. */
export function callToSign(
  moment: Moment,
  item: News["item"] & Pick<Item, "id" | "kind">,
  signers: News["signers"],
  sentence: News["sentence"],
): Promise<void> {
  const deadline = item.kind === "motion" ? item.intake.motionDeadline : null
  const until = deadline ? toMinutes(deadline) : undefined
  return tellNews(moment, [{ item, signers, sentence, about: callAbout(item.id), until }])
}

/** Takes the calls to sign these items off the homes and the list 待通知: those to these signers, or else all. */
export async function endCallsToSign(
  tx: Tx,
  items: readonly Pick<Item, "id">[],
  signers?: News["signers"],
): Promise<void> {
  const personIds = signers?.flatMap(({ personId }) => personId ?? []) ?? [undefined]
  await withdrawAbout(
    tx,
    items.flatMap(({ id }) => personIds.map((personId) => ({ about: callAbout(id), personId }))),
  )
}
