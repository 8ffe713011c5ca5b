const FORM = { "Content-Type": "application/x-www-form-urlencoded" }

/** "unreachable": no answer came. "failed": the server answered with an error. */
type Trouble = "unreachable" | "failed"
export type SignInResult = "in" | "refused" | "code_needed" | "code_wrong" | Trouble

type Answer = { readonly status: number; readonly csrfToken?: string; readonly url?: string }

/** Null when no answer came. An answer that is no JSON has its status alone. */
async function ask(address: string, options?: RequestInit): Promise<Answer | null> {
  try {
    const answer = await fetch(address, options)
    const text = await answer.text()
    return { ...parsed(text), status: answer.status }
  } catch {
    return null
  }
}

function parsed(text: string): object {
  try {
    return JSON.parse(text)
  } catch {
    return {}
  }
}

/** Posts a form to /api/auth with the token that it asks for. The relative URL works with any host name, address and port. */
async function post(step: string, fields: Record<string, string>): Promise<{ status: number; url: URL } | Trouble> {
  const first = await ask("/api/auth/csrf")
  if (!first) return "unreachable"
  if (!first.csrfToken) return "failed"
  const body = new URLSearchParams({ ...fields, csrfToken: first.csrfToken, json: "true" })
  const answer = await ask(`/api/auth/${step}`, { method: "POST", headers: FORM, body })
  if (!answer) return "unreachable"
  return answer.url ? { status: answer.status, url: new URL(answer.url, window.location.href) } : "failed"
}

/** Signs in. Why it was refused stands in the address that the answer names. */
export async function requestSignIn(loginName: string, password: string, code = ""): Promise<SignInResult> {
  const answer = await post("callback/credentials", { loginName, password, code })
  if (typeof answer === "string") return answer
  const error = answer.url.searchParams.get("error")
  if (error === "code_needed" || error === "code_wrong") return error
  if (error === "CredentialsSignin") return "refused"
  return answer.status === 200 && error === null ? "in" : "failed"
}

/** Where the office's identity provider asks who it is, before it leads back to `next`. "failed" is the fault of our own server. */
export async function providerAddress(next: string): Promise<URL | Trouble> {
  const answer = await post("signin/oidc", { callbackUrl: next })
  if (typeof answer === "string") return answer
  return answer.url.origin === window.location.origin ? "unreachable" : answer.url
}

/** The page to open after signing in. Always a path of this product, never another site. */
export const pathWithin = (wanted: string | undefined): string =>
  wanted && /^\/(?![/\\])[^\s\\]*$/.test(wanted) ? wanted : "/today"
