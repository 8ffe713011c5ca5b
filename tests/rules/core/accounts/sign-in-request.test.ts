import { afterEach, expect, test, vi } from "vitest"
import { providerAddress, requestSignIn } from "@/app/(auth)/sign-in-request"

const ORIGIN = "http://localhost:3000"
afterEach(() => vi.unstubAllGlobals())

/** The browser's next requests get these answers. Null is a request that gets none. */
function answering(...answers: (Response | null)[]): void {
  vi.stubGlobal("window", { location: new URL(`${ORIGIN}/sign-in`) })
  vi.stubGlobal("fetch", async () => answers.shift() ?? Promise.reject(new TypeError("Failed to fetch")))
}
const token = (): Response => Response.json({ csrfToken: "t" })
const leadsTo = (url: string, status: number): Response => Response.json({ url }, { status })
const refusal = (error: string): Response => leadsTo(`${ORIGIN}/api/auth/error?error=${error}`, 401)
const broken = (status: number, body = ""): Response => new Response(body, { status })

test.for<[string, string, (Response | null)[]]>([
  ["the right password", "in", [token(), leadsTo(ORIGIN, 200)]],
  ["a wrong password", "refused", [token(), refusal("CredentialsSignin")]],
  ["a missing code", "code_needed", [token(), refusal("code_needed")]],
  ["a wrong code", "code_wrong", [token(), refusal("code_wrong")]],
  ["no answer at all", "unreachable", [null]],
  ["no answer to the password", "unreachable", [token(), null]],
  ["an error in place of the token", "failed", [broken(500)]],
  ["a proxy's page in place of the token", "failed", [broken(502, "<h1>Bad Gateway</h1>")]],
  ["an error in answer to the password", "failed", [token(), broken(500)]],
  ["an error while the password is checked", "failed", [token(), refusal("server_failed")]],
])("the form takes %s as %s", async ([, result, answers]) => {
  answering(...answers)
  expect(await requestSignIn("admin", "password")).toBe(result)
})

test("the identity provider is not blamed for an error of our own server", async () => {
  answering(broken(500))
  expect(await providerAddress("/today")).toBe("failed")
  answering(token(), leadsTo(`${ORIGIN}/api/auth/error?error=OAuthSignin`, 200))
  expect(await providerAddress("/today")).toBe("unreachable")
  answering(token(), leadsTo("https://id.example/auth", 200))
  expect(String(await providerAddress("/today"))).toBe("https://id.example/auth")
})
