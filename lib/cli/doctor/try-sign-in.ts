import { type IncomingMessage, request as plainRequest } from "node:http"
import { request as secureRequest } from "node:https"
import { text } from "node:stream/consumers"

/** How long one answer may take, in milliseconds. */
const PATIENCE = 30_000

type Answer = { readonly status: number; readonly cookie: string; readonly body: string }
type Form = { readonly cookie: string; readonly fields: Readonly<Record<string, string>> }

/** Asks this machine's own server, whose certificate is made for another name. Null when no whole answer comes. */
async function ask(url: string, form?: Form): Promise<Answer | null> {
  const options = {
    method: form ? "POST" : "GET",
    headers: form ? { cookie: form.cookie, "content-type": "application/x-www-form-urlencoded" } : {},
    rejectUnauthorized: false,
    agent: false,
    signal: AbortSignal.timeout(PATIENCE),
  }
  try {
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      const request = (url.startsWith("https:") ? secureRequest : plainRequest)(url, options, resolve)
      request.on("error", reject).end(form && String(new URLSearchParams(form.fields)))
    })
    const cookie = (answer.headers["set-cookie"] ?? []).map((line) => line.split(";")[0]).join("; ")
    return { status: answer.statusCode ?? 0, cookie, body: await text(answer) }
  } catch {
    return null
  }
}

function fieldOf(answer: Answer | null, name: string): string | null {
  try {
    const value: unknown = JSON.parse(answer?.body ?? "")[name]
    return typeof value === "string" ? value : null
  } catch {
    return null
  }
}

/** Whether this product answers at the address, and not another program. */
export async function isHuiwuAt(origin: string): Promise<boolean> {
  const health = await ask(`${origin}/api/health`)
  return ["status", "database", "version"].every((name) => fieldOf(health, name) !== null)
}

/** The step of signing in that went wrong. `status` is null when there was no answer. */
export type FailedStep = { readonly path: string; readonly status: number | null }

/**
 * Takes the steps of the sign-in form, and expects the last to be refused as a wrong password is. The name is one that no account can
 * have, so the attempt is neither counted nor written to the audit log. Null when all steps answer as they should.
 */
export async function trySignIn(origin: string): Promise<FailedStep | null> {
  const page = await ask(`${origin}/sign-in`)
  // While there is no account, the page may lead elsewhere.
  if (!page || page.status >= 400) return { path: "/sign-in", status: page?.status ?? null }

  const first = await ask(`${origin}/api/auth/csrf`)
  const csrfToken = fieldOf(first, "csrfToken")
  if (!first || !csrfToken) return { path: "/api/auth/csrf", status: first?.status ?? null }

  const path = "/api/auth/callback/credentials"
  const fields = { csrfToken, loginName: "\0", password: "", json: "true" }
  const last = await ask(origin + path, { cookie: first.cookie, fields })
  const isRefused = last?.status === 401 && fieldOf(last, "url")?.includes("error=CredentialsSignin")
  return isRefused ? null : { path, status: last?.status ?? null }
}
