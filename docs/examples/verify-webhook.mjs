// Waits for one webhook with a valid signature, prints its body and ends: WEBHOOK_SECRET=whsec_… node verify-webhook.mjs PORT
import { createHmac, timingSafeEqual } from "node:crypto"
import { createServer } from "node:http"
import { buffer } from "node:stream/consumers"

const key = Buffer.from((process.env.WEBHOOK_SECRET ?? "").replace("whsec_", ""), "base64")

function isSigned(headers, body) {
  const { "webhook-id": id, "webhook-timestamp": seconds, "webhook-signature": signatures = "" } = headers
  const mac = createHmac("sha256", key).update(`${id}.${seconds}.`).update(body).digest("base64")
  const expected = Buffer.from(`v1,${mac}`)
  const isExpected = (given) => given.length === expected.length && timingSafeEqual(given, expected)
  const isFresh = Math.abs(Date.now() / 1000 - Number(seconds)) <= 300
  return isFresh && signatures.split(" ").some((signature) => isExpected(Buffer.from(signature)))
}

const server = createServer(async (request, response) => {
  const body = await buffer(request)
  const isVerified = isSigned(request.headers, body)
  response.writeHead(isVerified ? 204 : 401, { Connection: "close" }).end()
  process.stdout.write(isVerified ? `\nverified ${body}\n` : "\nrefused: the signature is wrong or too old\n")
  if (isVerified) server.close()
}).listen(Number(process.argv[2]), "127.0.0.1")
