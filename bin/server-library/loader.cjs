// A Turbopack loader that replaces a module of lib/ by references to its exports in the shared file.

const path = require("node:path")
const { build } = require("esbuild")

/** @param {string} contents */
module.exports = async function replaceModule(contents) {
  const { metafile } = await build({ stdin: { contents, loader: "ts" }, format: "esm", metafile: true, write: false })
  const [{ exports: names }] = Object.values(metafile.outputs)
  const file = path.relative(this.rootContext, this.resourcePath).replaceAll(path.sep, "/")
  return `import { loadModule as $load } from "@/bin/server-library/runtime.mjs"
export const { ${names.join(", ")} } = $load(${JSON.stringify(file)})`
}
