import type { Say } from "next-intl"
import { Badge, type Tone } from "@/components/ui/badge"
import type { Line } from "@/lib/follow-up/follow-up/rules/figures"
import type { Colour } from "@/lib/follow-up/follow-up/rules/lamp"
import { stateText } from "@/lib/follow-up/follow-up/rules/words"
import type { ItemState } from "@/lib/follow-up/follow-up/schema/item"

const TONES: Readonly<Record<Colour | ItemState, Tone>> = {
  red: "seal",
  yellow: "amber",
  blue: "blue",
  assigned: "neutral",
  accepted: "neutral",
  done: "blue",
  closed: "pine",
  withdrawn: "neutral",
}
/** The colour of the words that say why. */
export const LAMP_INK: Readonly<Record<Colour, string>> = { red: "text-seal", yellow: "text-amber", blue: "text-ink-2" }

/** An item's colour, or else its state. It uses no hooks, so that the pages of links can show it too. */
export const ItemBadge = ({ line, t }: { line: Line; t: Say<"followUp"> }) => (
  <Badge mark tone={TONES[line.lamp?.colour ?? line.state]}>
    {line.lamp?.colour === "blue" ? (
      <span aria-hidden="true" className="text-[10px]">
        ◆
      </span>
    ) : null}
    {stateText(line, t)}
  </Badge>
)
