import { secureCookies } from "@/lib/platform/base-url"

/** Longer than any event; the server ends the device (seconds). */
const KEPT = 180 * 86_400

/** The token of the device that sent a request, or "". */
export const deviceToken = (request: Request): string =>
  /(?:^|; )huiwu-device=([\w-]{43})/.exec(request.headers.get("cookie") ?? "")?.[1] ?? ""

export const deviceCookie = (token: string): string =>
  `huiwu-device=${token}; Path=/api/check-in; Max-Age=${KEPT}; HttpOnly; SameSite=Strict${secureCookies() ? "; Secure" : ""}`
