import { spawnSync } from "node:child_process"
import { createHash } from "node:crypto"
import {
  copyFileSync,
  createReadStream,
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs"
import path from "node:path"
import { pipeline } from "node:stream/promises"
import { parseArgs } from "node:util"
import { isEnglishOnly } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { productRoot } from "@/lib/platform/root"
import { isBuilt, needsSources } from "./build"
import { BILL, writeBill } from "./bundle/bill"
import { filesOfProduct, runtimePackages } from "./bundle/contents"
import { refuseForeignFile } from "./files/output"
import { isBillOfMaterials, isBundle, isChecksum } from "./files/output-kinds"
import { sayInputError } from "./input-error"
import { localeOf } from "./language"

const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)} MB`

/** A second name for the same file where the disk allows it, otherwise a copy. */
function place(from: string, to: string): number {
  mkdirSync(path.dirname(to), { recursive: true })
  try {
    linkSync(from, to)
  } catch {
    copyFileSync(from, to)
  }
  return lstatSync(to).size
}

/** Puts the running parts of the product into `folder`, which must not exist yet. Returns their size in bytes. */
function assemble(root: string, folder: string): number {
  const packages = runtimePackages(root)
  const files = filesOfProduct(root, packages)
  const size = files.reduce((sum, file) => sum + place(path.join(root, file), path.join(folder, file)), 0)
  writeBill(root, path.join(folder, BILL), { copied: packages, declared: [] })
  return size
}

async function checksum(file: string): Promise<string> {
  const hash = createHash("sha256")
  await pipeline(createReadStream(file), hash)
  return hash.digest("hex")
}

/**
 * `huiwu bundle [--folder DIR] [FILE.tar.gz]`: the built product with everything it needs to run on this kind of machine, for
 * networks without a package registry. `--folder` leaves it unpacked. `--sbom FILE` writes only its bill of materials.
 */
export const run = (argv: string[]): Promise<number> => bundle(argv).catch(sayInputError(localeOf(argv)))

async function bundle(argv: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: argv,
    allowPositionals: true,
    options: { folder: { type: "string" }, sbom: { type: "string" }, lang: { type: "string" } },
  })
  const root = productRoot()
  needsSources()
  if (values.sbom) {
    refuseForeignFile(values.sbom, isBillOfMaterials)
    writeBill(root, values.sbom, { copied: runtimePackages(root), declared: [] })
    return 0
  }
  const name = `huiwu-${process.platform}-${process.arch}`
  const archive = path.resolve(positionals[0] ?? `${name}.tar.gz`)
  if (!values.folder) {
    refuseForeignFile(archive, isBundle)
    refuseForeignFile(`${archive}.sha256`, isChecksum)
  }
  if (!isBuilt())
    throw new LauncherError("程序尚未构建，请先运行 npm run build。", "Not built yet; run npm run build first.")
  const folder = values.folder
    ? path.resolve(values.folder)
    : path.join(path.dirname(archive), `.${name}-${process.pid}`, "huiwu")
  if (existsSync(folder)) throw new LauncherError(`${folder} 已存在。`, `${folder} exists already.`)
  try {
    const size = assemble(root, folder)
    if (values.folder) {
      console.log(`${folder} ${megabytes(size)}`)
      return 0
    }
    const packed = spawnSync("tar", ["-czf", archive, "-C", path.dirname(folder), "huiwu"], { encoding: "utf8" })
    if (packed.status !== 0)
      throw new LauncherError("打包失败。", `tar failed: ${packed.stderr ?? packed.error?.message}`)
    const sum = await checksum(archive)
    writeFileSync(`${archive}.sha256`, `${sum}  ${path.basename(archive)}\n`)
    console.log(
      `${archive}\n${megabytes(statSync(archive).size)}${isEnglishOnly() ? "," : "，解包后"} unpacked ${megabytes(size)}\nSHA-256 ${sum}`,
    )
    return 0
  } finally {
    if (!values.folder) rmSync(path.dirname(folder), { recursive: true, force: true })
  }
}
