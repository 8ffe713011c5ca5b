import { NextRequest } from "next/server"

/**
 * The request with what the framework adds to it: its cookies and its parsed address. It is built from its parts, because a route
 * handler may be given a proxy of the request, and from Node.js 24 on `Request` cannot copy a proxy.
 */
export const nextRequestOf = ({ url, method, headers, body }: Request): NextRequest =>
  new NextRequest(url, { method, headers, body, duplex: "half" })
