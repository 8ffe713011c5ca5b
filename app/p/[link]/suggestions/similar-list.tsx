import type { ReactNode } from "react"
import { replyGists } from "@/lib/deputies/replies/queries/gists"
import { similarForAuthor } from "@/lib/deputies/suggestions/queries/similar"
import { unitWords, type Words } from "@/lib/deputies/suggestions/rules/words"
import type { ItemText } from "@/lib/deputies/suggestions/schema/item"
import { ItemCard } from "./parts"
import type { SuggestionsReader } from "./reader"

/** The items like a text that is being written, of those that its author may read. */
export async function similarList(
  { author, home }: SuggestionsReader,
  asked: ItemText & { itemId: string },
  words: Words,
): Promise<ReactNode> {
  const similar = await similarForAuthor(author, asked)
  if (similar.length === 0)
    return <p className="m-0 text-ink-2">{words.t(asked.title === "" ? "similar.hint" : "similar.none")}</p>
  const gists = await replyGists(
    similar.map(({ id }) => id),
    words.locale,
  )
  return similar.map((item) => (
    <ItemCard key={item.id} isBeside item={item} home={home} words={words}>
      {item.state === "handedOver" ? <span className="block text-[0.9em]">{unitWords(item, words)}</span> : null}
      {gists.get(item.id)?.map((gist) => (
        <span key={gist} className="mt-1 block border-line border-l-2 pl-2 text-[0.9em]">
          {gist}
        </span>
      ))}
    </ItemCard>
  ))
}
