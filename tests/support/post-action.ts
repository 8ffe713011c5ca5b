import { readFileSync } from "node:fs"
import path from "node:path"
import { productRoot } from "@/lib/platform/root"

type Manifest = { node: Record<string, { filename: string; exportedName: string }> }

/** Read once, so that a drill does not take the processor from the server that it measures. */
let manifest: Manifest | undefined

/** The id under which the built server knows an action: what the browser's own script sends. */
export function actionId(name: string): string {
  const file = path.join(productRoot(), process.env.HUIWU_DIST ?? ".next", "server/server-reference-manifest.json")
  manifest ??= JSON.parse(readFileSync(file, "utf8")) as Manifest
  const found = Object.entries(manifest.node).find(([, action]) => action.exportedName === name)
  if (!found) throw new Error(`the built server has no action ${name}`)
  return found[0]
}

export type Posted = {
  readonly status: number
  /** The code of a refusal; null when it was accepted, undefined when the answer says neither. */
  readonly refused: string | null | undefined
  /** The whole answer, in React's encoding. */
  readonly text: string
}

/** Whoever sends actions to a running server. */
export type Sender = { readonly origin: string; readonly cookie: { readonly name: string; readonly value: string } }

/** Calls a server action of the built product as a browser does. `file` stands as "$B1" in the input. */
export async function postAction(
  { origin, cookie }: Sender,
  action: string,
  page: string,
  input: unknown,
  file?: File,
): Promise<Posted> {
  const body = new FormData()
  if (file) body.set("1", file)
  body.set("0", JSON.stringify([input]))
  const headers = { cookie: `${cookie.name}=${cookie.value}`, origin, "next-action": actionId(action) }
  const answer = await fetch(origin + page, { method: "POST", headers, body })
  const text = await answer.text()
  const refused = /"refusal":\{"code":"(\w+)"/.exec(text)?.[1] ?? (/"ok":true/.test(text) ? null : undefined)
  return { status: answer.status, refused, text }
}
