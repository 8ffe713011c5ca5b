import { NextResponse } from "next/server"
import { signOut } from "@/lib/core/accounts/store/sessions"
import { nextRequestOf } from "@/lib/platform/next-request"
import { route } from "@/lib/platform/route"
import { readSessionToken, SESSION_COOKIE } from "@/lib/platform/session-token"

/** Ends the session of this browser; a plain form posts here, so that it works without scripts. */
export const POST = route({ writes: true, bytes: 1_000 }, async (request) => {
  const cookie = nextRequestOf(request).cookies.get(SESSION_COOKIE)?.value
  const session = await readSessionToken(cookie)
  if (session) await signOut(session.sessionId)
  const response = new NextResponse(null, { status: 303, headers: { Location: "/sign-in" } })
  response.cookies.delete(SESSION_COOKIE)
  return response
})
