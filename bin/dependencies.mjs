// What comes from others: checks that every package has a licence the product may use, and that pre-releases it depends on are
// explained in docs/design/dependencies.md. `--list` prints the licences. `--advisories` asks the registry for known faults.
import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"

const read = (file) => readFileSync(fileURLToPath(new URL(`../${file}`, import.meta.url)), "utf8")

const ALLOWED = new Set([
  ...[
    "0BSD",
    "Apache-2.0",
    "BlueOak-1.0.0",
    "BSD-2-Clause",
    "BSD-3-Clause",
    "ISC",
    "MIT",
    "MIT-0",
    "MIT/X11",
    "Python-2.0",
    "Unlicense",
    "Zlib",
  ],
  // Fonts and tables.
  ...["CC-BY-4.0", "CC0-1.0", "OFL-1.1"],
  // May be used and passed on unchanged, as packages of their own.
  ...["EPL-2.0", "LGPL-3.0-or-later", "MPL-2.0"],
])

/** Packages that state no licence in their package.json, or not which one; docs/design/dependencies.md says more. */
const STATED_ELSEWHERE = JSON.parse(read("lib/cli/bundle/licences.json"))

/** True for "MIT", "(MIT OR GPL-3.0-or-later)" and "Apache-2.0 AND MIT". */
function isAllowed(licence) {
  const plain = licence.replace(/[()]/g, "")
  return plain.split(/ or /i).some((choice) => choice.split(/ and /i).every((one) => ALLOWED.has(one.trim())))
}

const packages = Object.entries(JSON.parse(read("package-lock.json")).packages)
  .filter(([where]) => where !== "")
  .map(([where, entry]) => ({
    name: where.slice(where.lastIndexOf("node_modules/") + "node_modules/".length),
    ...entry,
  }))
  // Binaries of one package for other systems are listed without their licence: it is that of the package.
  .filter(({ license, optional, os, cpu }) => license || !(optional && (os || cpu)))
const licenceOf = ({ name, license }) => (license === "BSD" ? null : license) ?? STATED_ELSEWHERE[name] ?? ""

function list() {
  const byLicence = new Map()
  for (const one of packages) byLicence.set(licenceOf(one), [...(byLicence.get(licenceOf(one)) ?? []), one])
  for (const [licence, all] of [...byLicence].sort((a, b) => b[1].length - a[1].length))
    process.stdout.write(`${licence} (${all.length}): ${[...new Set(all.map(({ name }) => name))].join(", ")}\n`)
}

/** Says which packages have known faults. Exits with 1 for a grave one, and with 2 when the registry has not answered. */
function advisories() {
  const args = ["audit", "--json", "--fetch-retries=0", "--fetch-timeout=15000"]
  const { stdout } = spawnSync("npm", args, { encoding: "utf8", maxBuffer: 1e8, shell: process.platform === "win32" })
  const { vulnerabilities, message } = JSON.parse(stdout || "{}")
  if (!vulnerabilities) {
    process.stderr.write(`Security advisories were not checked: ${message || "npm audit gave no report"}\n`)
    return 2
  }
  if (Object.keys(vulnerabilities).length === 0) process.stdout.write("No known vulnerabilities.\n")
  const grave = Object.values(vulnerabilities).filter(({ severity }) => ["high", "critical"].includes(severity))
  for (const { name, severity, range } of Object.values(vulnerabilities))
    process.stdout.write(`${severity}: ${name} ${range}\n`)
  return grave.length > 0 ? 1 : 0
}

function check() {
  const known = read("docs/design/dependencies.md")
  const refused = packages.filter((one) => !(one.name in STATED_ELSEWHERE) && !isAllowed(licenceOf(one)))
  for (const one of refused)
    process.stderr.write(
      `${one.name}: the licence "${licenceOf(one)}" is not among those allowed in bin/dependencies.mjs\n`,
    )
  const { dependencies, optionalDependencies, devDependencies } = JSON.parse(read("package.json"))
  const early = Object.entries({ ...dependencies, ...optionalDependencies, ...devDependencies }).filter(
    ([name, version]) => version.includes("-") && !known.includes(`\`${name}\``),
  )
  for (const [name, version] of early)
    process.stderr.write(`${name} ${version} is a pre-release: say why in docs/design/dependencies.md\n`)
  return refused.length + early.length > 0 ? 1 : 0
}

if (process.argv.includes("--list")) list()
else process.exitCode = process.argv.includes("--advisories") ? advisories() : check()
