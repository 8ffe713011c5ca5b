import { aside } from "@/lib/platform/aside"
import { GROUNDS, nameCard } from "@/lib/session/documents/rules/cards/name-cards"
import type { CardLook } from "../schema"

/** A card is laid out as if it were printed this wide (millimetres), and then scaled. */
const WIDTH = 210

/** The picture of a name card, of exactly the pixels that were asked for. */
export async function cardPicture({ name, post }: { name: string; post: string }, look: CardLook): Promise<Buffer> {
  const { width, height, format } = look
  const sheet = { width: WIDTH, height: (WIDTH * height) / width }
  const card =
    name === "" ? null : nameCard({ name, post: look.post === "yes" ? post : "", seat: "", group: "" }, sheet)
  return aside("renderPixels", "screen-card", { sheet, card, ground: GROUNDS[look.ground] }, { width, height, format })
}
