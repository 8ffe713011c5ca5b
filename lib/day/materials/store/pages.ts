import type { DelegateActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { Recent } from "@/lib/kernel/recent"
import { runAside } from "@/lib/platform/aside"
import { asking } from "@/lib/platform/asker"
import { db, transaction } from "@/lib/platform/db"
import { inTurn } from "@/lib/platform/in-turn"
import type { PagePicture } from "@/lib/platform/pdf/page-picture"
import { drawPdfPage } from "@/lib/platform/pdf/read"
import { watermarker } from "@/lib/platform/pdf/watermark"
import { readingOf } from "../queries/reading"

const draw = runAside("lib/platform/pdf/read", { drawPdfPage })
/** Drawing holds a connection to the database, so a server draws one page at a time. */
const nextDrawing = inTurn()
const UNDRAWABLE: PagePicture = { width: 0, height: 0, strips: [] }

/** Draws and stores a page, unless another server has done so while this one waited for the lock. Null when its file is gone. */
const drawOnce = (fileId: string, number: number): Promise<PagePicture | null> =>
  transaction(async (tx) => {
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${fileId}), ${number}::int)`
    const known = await tx.materialPage.findUnique({ where: { fileId_number: { fileId, number } } })
    const file = known ? null : await tx.materialFile.findUnique({ where: { id: fileId }, select: { bytes: true } })
    if (!file) return known
    // Not in the name of the first reader: the others still want the page when that one has left.
    const drawn = await asking({ user: "pages of papers", address: "" }, () => draw(file.bytes, number))
    const picture = typeof drawn === "string" ? UNDRAWABLE : drawn
    const isStillThere = await tx.$executeRaw`SELECT FROM "MaterialFile" WHERE id = ${fileId} FOR KEY SHARE`
    const strips = picture.strips.map((strip) => new Uint8Array(strip))
    if (isStillThere)
      await tx.materialPage.create({ data: { ...picture, fileId, number, strips }, select: { number: true } })
    return picture
  })

/** A page as it is stored. It is drawn when it is first asked for. */
export const storedPage = async (fileId: string, number: number): Promise<PagePicture | null> =>
  (await db().materialPage.findUnique({ where: { fileId_number: { fileId, number } } })) ??
  nextDrawing(() => drawOnce(fileId, number))

type Marker = ReturnType<typeof watermarker>
/** The pages that are being read. All who ask for one at the same time share one promise. */
const prepared = new Recent<Promise<Marker | null>>(40)

function preparedPage(fileId: string, number: number): Promise<Marker | null> {
  const key = `${fileId} ${number}`
  const known = prepared.get(key)
  if (known) return known
  const made = storedPage(fileId, number).then((page) => (page?.strips.length ? watermarker(page) : null))
  made.catch(() => prepared.delete(key))
  return prepared.set(key, made)
}

/** One page as a PNG with the reader's watermark. Refusals: material_closed, material_no_such_page, page_undrawable. */
export async function pageFor(
  reader: DelegateActor,
  { materialId, page }: { materialId: string; page: number },
  now: Date,
): Promise<Outcome<Buffer>> {
  const { papers, watermark } = await readingOf(reader, now)
  const paper = papers.find(({ id }) => id === materialId)
  if (!paper) return refuse({ code: "material_closed" })
  if (!Number.isInteger(page) || page < 1 || page > paper.pages) return refuse({ code: "material_no_such_page" })
  const mark = await preparedPage(paper.fileId, page)
  return mark ? accept(mark(watermark)) : refuse({ code: "page_undrawable" })
}
