import { spawn, spawnSync } from "node:child_process"
import { existsSync, openSync } from "node:fs"
import { ended } from "./steps.mjs"

const installed = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"]
const browsers = [process.env.CHROMIUM_PATH, ...installed.map((name) => `/usr/bin/${name}`)]
const findBrowser = () => browsers.find((file) => file && existsSync(file))

/**
 * The journeys need a real browser. Where it is missing and we may, Debian's is installed: Chromium without its windows, which
 * takes half the processor time, or else the whole.
 */
export async function browser() {
  if (findBrowser()) return findBrowser()
  if (process.platform !== "linux" || !existsSync("/usr/bin/apt-get")) return undefined
  const asRoot = process.getuid() === 0 ? [] : ["sudo", "-n"]
  if (asRoot.length > 0 && spawnSync("sudo", ["-n", "true"]).status !== 0) return undefined
  process.stdout.write("\n── Installing Chromium for the journeys\n")
  const output = openSync("test-results/chromium.log", "w")
  const apt = (...args) => {
    const [file, ...rest] = [...asRoot, "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", ...args]
    return ended(spawn(file, rest, { stdio: ["ignore", output, output] }))
  }
  await apt("update")
  for (const name of installed.slice(0, 2))
    if (!findBrowser()) await apt("install", "-y", "--no-install-recommends", name)
  return findBrowser()
}
