import { signInByProvider } from "@/lib/core/accounts/store/provider-sign-in"
import { signOut } from "@/lib/core/accounts/store/sessions"
import { signIn } from "@/lib/core/accounts/store/sign-in"
import { authHandler } from "@/lib/platform/auth-handler"
import { route } from "@/lib/platform/route"

const handler = authHandler({ open: signIn, openNamed: signInByProvider, close: signOut })

export const GET = route({}, handler)
export const POST = route({ writes: true, bytes: 10_000 }, handler)
