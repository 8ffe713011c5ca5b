import { answerForm, typedIn } from "@/app/_link/answer-form"
import { crashPage } from "@/app/_link/document"
import { fileAnswer, refusalAnswer } from "@/app/api/events/[eventId]/documents/answer"
import { type Holder, ownCount, partyIn } from "@/lib/follow-up/follow-up/queries/own"
import { correctStepInput, moveInput, oneItemInput, oneStepInput } from "@/lib/follow-up/follow-up/schema/inputs"
import type { LinkParty } from "@/lib/follow-up/follow-up/schema/item"
import { type LetterInput, letterInput } from "@/lib/follow-up/follow-up/schema/views"
import { correctStep, removeStep } from "@/lib/follow-up/follow-up/store/corrections"
import { moveItem } from "@/lib/follow-up/follow-up/store/items"
import { itemOfPaper, printItemPaper } from "@/lib/follow-up/follow-up/store/papers"
import type { LinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isStorable } from "@/lib/kernel/storable"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { currentLocale } from "@/lib/platform/i18n"
import { ownItemPage } from "./item-page"
import { type ItemsReader, itemsPage } from "./list-page"

/** Room for the files of one step over a weak connection, so that one that is too large is refused in words. */
export const ITEMS_ROUTE_LIMITS = { writes: true, bytes: 28 * 2 ** 20, seconds: 300 } as const

async function paperFor(holder: Holder, input: LetterInput): Promise<Response> {
  const isConcerned = (await ownCount(holder)) !== null
  const party = await partyIn(holder, await itemOfPaper(input))
  const printed = isConcerned ? await printItemPaper(party, input, { now: clock.now() }) : null
  return printed?.ok ? fileAnswer(printed.value) : refusalAnswer("nothing_to_print", await currentLocale())
}

/** The list, one item (`?item=`), or a paper or file (`?paper=`). */
export function answerGet(reader: ItemsReader, request: Request): Promise<Response> {
  const search = Object.fromEntries(new URL(request.url).searchParams)
  const paper = letterInput.safeParse(search).data
  if (paper) return paperFor(reader.holder, paper)
  return (search.item ? ownItemPage(reader, search.item, { isSaved: "saved" in search }) : itemsPage(reader)).catch(
    crashPage,
  )
}

type Sender = LinkHolder & { readonly party: LinkParty }
const saved = async (written: Promise<Outcome<unknown>>): Promise<Outcome<string>> => {
  const outcome = await written
  return outcome.ok ? accept("saved") : outcome
}
const move = delegateForm("delegate.item_move", moveInput, ({ party }: Sender, input) =>
  saved(moveItem(party, input, clock.now())),
)
const correct = delegateForm("delegate.item_correct", correctStepInput, ({ party }: Sender, input) =>
  saved(correctStep(party, input, clock.now())),
)
const remove = delegateForm("delegate.item_remove", oneStepInput, ({ party }: Sender, input) =>
  saved(removeStep(party, input, clock.now())),
)

/** Takes any form of an item's page. One that is refused comes back as it was typed. */
export async function answerPost(reader: ItemsReader, request: Request): Promise<Response> {
  const { holder, home } = reader
  const form = await request.formData().catch(() => new FormData())
  const typed = typedIn(form)
  const { itemId } = oneItemInput.safeParse(typed).data ?? {}
  if (!itemId || !isStorable(itemId)) return new Response(null, { status: 400 })
  const files = form.getAll("files").filter((file) => file instanceof File && file.size > 0)
  const party = await partyIn(holder, itemId)
  const sender: Sender = { ...holder.actor, party }
  const take = typed.kind === "correct" ? correct : typed.kind === "remove" ? remove : move
  const seen = typed.seen === undefined ? undefined : Number(typed.seen)
  const outcome = await take(sender, { ...typed, files, seen, dropFileIds: form.getAll("dropFileIds") })
  return answerForm(request, outcome, {
    next: () => `${home}/follow-up?item=${encodeURIComponent(itemId)}&saved`,
    again: (refused) => ownItemPage(reader, itemId, { refused: { ...refused, typed }, hadFiles: files.length > 0 }),
  })
}
