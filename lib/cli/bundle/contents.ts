import { existsSync, readdirSync, readFileSync, statSync } from "node:fs"
import path from "node:path"
import { printFontFiles } from "@/lib/platform/fonts"
import { nameAt, readLock, withDependencies } from "./lock"

/** What the built product reads of its own repository. */
const OWN = [
  ".compiled",
  ".env.example",
  ".next",
  "bin/huiwu.mjs",
  "bin/load.mjs",
  "deploy",
  "docs/manual",
  "docs/operating",
  "instrumentation.ts",
  "lib",
  "messages",
  "next.config.mjs",
  "package.json",
  "prisma",
  "public",
  "tsconfig.json",
] as const

/** What packages bring along and no code of the product loads: types, and the compilers of Next and of next-intl. */
const NEVER_LOADED = [/^@types\//, /^@next\/swc-/, "@parcel/watcher", "@swc/core"]

/** Dependencies that are only there to build: what pages need of them is part of the built product. */
const TO_BUILD = [
  ...NEVER_LOADED,
  "@base-ui/react",
  "@csstools/postcss-cascade-layers",
  "@fontsource-variable/noto-sans-sc",
  "@fontsource-variable/noto-serif-sc",
  "@tailwindcss/postcss",
  "@tanstack/react-table",
  "esbuild",
  "lucide-react",
  "prisma",
  "react-email",
  "tailwindcss",
  "tsx",
  "typescript",
  "zxing-wasm",
]

/** Packages that only tests, checks and scripts use. One that is missing here makes the bundle larger, and does no other harm. */
const TO_TEST = [
  "@biomejs/biome",
  "@flatten-js/interval-tree",
  "ajv",
  "ajv-formats",
  "axe-core",
  "exceljs",
  "fast-check",
  "intl-messageformat",
  "knip",
  "highs",
  "node-ical",
  "oazapfts",
  "@oazapfts/runtime",
  "@eslint-community/regexpp",
  "oidc-provider",
  "oxc-parser",
  "playwright-core",
  "postcss",
  "smtp-server",
  "standardwebhooks",
  "unpdf",
  "vitest",
  "xmllint-wasm",
]

/** Files of packages that nothing running reads. Paths from the product's root, with slashes. */
const UNREAD = [
  /\.(?:map|d\.[cm]?ts)$/i,
  /^lib\/.*\.tsx?$/,
  /^node_modules\/.*(?:\/(?:tests?|__tests__)\/|\.(?:test|spec)\.[cm]?[jt]sx?$)/,
  // They would make npm leave files out of the package.
  /\/\.(?:npm|git)ignore$/,
  // Operators read deploy/ and docs/operating/, and the manual is shown at /help.
  /^(?!deploy\/|docs\/(?:manual|operating)\/).*\.(?:md|markdown)$/i,
  /^\.next\/(?:cache|dev|trace|types|diagnostics|server\/.*\.nft\.json)/,
  /^node_modules\/next\/dist\/(?:esm|docs|bundle-analyzer|next-devtools|build\/webpack)\//,
  /^node_modules\/next\/dist\/compiled\/(?:next-devtools|react-dom-experimental|react-server-dom-[a-z]+-experimental)\//,
  /^node_modules\/next\/dist\/compiled\/next-server\/.*(?:\.dev\.js|experimental)/,
  /^lib\/generated\/prisma\/source\//,
  // Sample pictures of fonts.
  /^node_modules\/@expo-google-fonts\/.*\.png$/,
  // Other databases.
  /^node_modules\/@prisma\/client\/runtime\/.*(?:mysql|sqlite|sqlserver|cockroachdb)/,
  // Other builds and the sources of what is loaded.
  /^node_modules\/@prisma\/client\/runtime\/query_compiler_small/,
  /^node_modules\/docx\/dist\/(?!index\.[cm]js)./,
  /^node_modules\/(?:zod\/src\/|.*\/react-dom-profiling\.|date-fns\/.*cdn\.)/,
  /^node_modules\/@e965\/xlsx\/dist\/(?!cpexcel)./,
  /^node_modules\/jschardet\/(?:dist\/|build\/(?!index\.cjs).)/,
  /^node_modules\/mammoth\/(?:test\/|mammoth\.browser)/,
]
const FONTS = "node_modules/@expo-google-fonts/"

const isOne = (name: string, list: readonly (string | RegExp)[]): boolean =>
  list.some((pattern) => (typeof pattern === "string" ? pattern === name : pattern.test(name)))

export const isNeverLoaded = (name: string): boolean => isOne(name, NEVER_LOADED)

type Package = {
  readonly name: string
  readonly version: string
  readonly dependencies?: Readonly<Record<string, string>>
  readonly devDependencies?: Readonly<Record<string, string>>
  readonly optionalDependencies?: Readonly<Record<string, string>>
}

/** The package.json in a folder of the product. */
export const packageAt = (root: string, folder: string): Package =>
  JSON.parse(readFileSync(path.join(root, folder, "package.json"), "utf8")) as Package

/** The folders of all packages that the running product can load, those of this system only, and none of `without`. */
export function runtimePackages(root: string, without: readonly string[] = []): string[] {
  const { dependencies, optionalDependencies, devDependencies = {} } = packageAt(root, "")
  const built = Object.keys(devDependencies).filter((name) => !TO_TEST.includes(name))
  const names = [...Object.keys({ ...dependencies, ...optionalDependencies }), ...built]
  const isLeftOut = (folder: string): boolean =>
    isOne(nameAt(folder), [...TO_BUILD, ...without]) || !existsSync(path.join(root, folder, "package.json"))
  return withDependencies(readLock(root), names, isLeftOut).sort()
}

/** All files below `folder` that something running reads. */
export function filesBelow(root: string, folder: string, fonts: ReadonlySet<string>): string[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = `${folder}/${entry.name}`
    if (isOne(file, UNREAD) || isOne(`${file}/`, UNREAD)) return []
    // Packages inside packages are named on their own; those of the built server are links to the others.
    const own = entry.name !== "node_modules" || folder === ".next"
    if (entry.isDirectory()) return own ? filesBelow(root, file, fonts) : []
    return file.startsWith(FONTS) && file.endsWith(".ttf") && !fonts.has(path.join(root, file)) ? [] : [file]
  })
}

/** The files of the running product with these packages, as paths from its root. */
export function filesOfProduct(root: string, packages: readonly string[]): string[] {
  const fonts = new Set(printFontFiles())
  return [...OWN, ...packages].flatMap((relative) =>
    statSync(path.join(root, relative)).isDirectory() ? filesBelow(root, relative, fonts) : [relative],
  )
}
