import { request } from "node:http"
import { gunzipSync } from "node:zlib"
import { median } from "../merge"

/** One answer: milliseconds to its first and last byte, bytes over the wire and unpacked. */
export type Weighed = { first: number; whole: number; packed: number; unpacked: number }

const once = (url: string, cookie: string): Promise<Weighed> =>
  new Promise((resolve, reject) => {
    const began = performance.now()
    request(url, { headers: { cookie, "accept-encoding": "gzip" }, agent: false }, (answer) => {
      const first = performance.now() - began
      const chunks: Buffer[] = []
      answer.on("data", (chunk: Buffer) => chunks.push(chunk))
      answer.on("error", reject)
      answer.on("end", () => {
        if (answer.statusCode !== 200) return reject(new Error(`${url}: ${answer.statusCode}`))
        const body = Buffer.concat(chunks)
        const unpacked = answer.headers["content-encoding"] === "gzip" ? gunzipSync(body).length : body.length
        resolve({ first, whole: performance.now() - began, packed: body.length, unpacked })
      })
    })
      .on("error", reject)
      .end()
  })

const WARM_UP = 2
const TIMES = 7

/** The medians of several answers, after the server has been asked for this address before. */
export async function weigh(url: string, cookie: string): Promise<Weighed> {
  for (let n = 0; n < WARM_UP; n++) await once(url, cookie)
  const all: Weighed[] = []
  for (let n = 0; n < TIMES; n++) all.push(await once(url, cookie))
  const middle = (figure: keyof Weighed): number => median(all.map((one) => one[figure]))
  return { first: middle("first"), whole: middle("whole"), packed: middle("packed"), unpacked: middle("unpacked") }
}
