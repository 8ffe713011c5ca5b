import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { clock } from "@/lib/platform/clock"
import type { ShortAnswer, ShortCut } from "@/lib/platform/short-cut"
import { pageFor } from "./pages"

/** One page of a paper for the holder of a link. Browsers do not keep it, so that access ends when the office says so. */
export async function pictureFor(link: string, materialId: string, page: number): Promise<ShortAnswer | null> {
  const reader = await delegateByToken(link)
  const picture = reader && (await pageFor(reader, { materialId, page }, clock.now()))
  if (!picture?.ok) return null
  const headers = {
    "Cache-Control": "private, no-store",
    "Content-Type": "image/png",
    "Content-Length": String(picture.value.length),
    "X-Content-Type-Options": "nosniff",
    "X-Robots-Tag": "noindex, nofollow",
  }
  return { headers, body: picture.value }
}

/** A whole hall turns to a page at the same moment. */
export const pictureShortCut: ShortCut = (address) => {
  const [, link, materialId, page] = /^\/p\/([\w-]+)\/materials\/([\w-]+)\/picture\?page=(\d{1,4})$/.exec(address) ?? []
  return link && materialId ? pictureFor(link, materialId, Number(page)) : undefined
}
