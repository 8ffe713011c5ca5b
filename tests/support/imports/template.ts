import type { Actor } from "@/lib/kernel/actor"
import { previewTemplate } from "@/lib/session/tasks/queries/template-import"
import { importTemplate } from "@/lib/session/tasks/store/templates"

/** Previews a template and confirms it. */
export async function saveTemplate(actor: Actor, { file, ...named }: { eventId: string; name: string; file: File }) {
  const input = { ...named, file: { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) }, answers: {} }
  const preview = await previewTemplate(actor, input)
  return preview.ok ? importTemplate(actor, { ...input, digest: preview.value.digest }) : preview
}
