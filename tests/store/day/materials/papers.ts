import type { z } from "zod"
import { saveMaterialInput } from "@/lib/day/materials/schema/inputs"
import { saveMaterial, setReading } from "@/lib/day/materials/store/edit"
import { setMaterialState } from "@/lib/day/materials/store/holders"
import { attachFile } from "@/lib/day/materials/store/versions"
import type { Actor } from "@/lib/kernel/actor"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { plainPdf } from "@/tests/support/plain-pdf"

export const pdfFile = (pages: readonly string[], name = "报告.pdf"): File =>
  new File([new Uint8Array(plainPdf(pages))], name)

/** A numbered paper of two pages that is handed out and open for reading. Returns its id. */
export async function readablePaper(
  actor: Actor,
  given: Partial<z.input<typeof saveMaterialInput>> & { eventId: string },
  now: Date,
): Promise<string> {
  const fields = saveMaterialInput.parse({
    number: 1,
    title: "工作报告",
    audience: ["DEPUTY"],
    form: "numbered",
    ...given,
  })
  const { materialId } = accepted(await saveMaterial(actor, fields))
  const input = { eventId: given.eventId, materialId, version: 1 }
  const page = "各位代表：现在，我代表县人民政府向大会报告工作，请予审议。\n".repeat(24)
  accepted(await attachFile(actor, { ...input, file: pdfFile([page, `${page}扎实推进乡村\n振兴`]) }))
  accepted(await setReading(actor, { ...input, readable: true, until: "" }, now))
  accepted(await setMaterialState(actor, { ...input, state: "handedOut" }, now))
  return materialId
}
