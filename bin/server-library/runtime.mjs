// Bundled by Next.js. Loads the shared file where no bundler follows, so that the process holds it once.

import { createRequire } from "node:module"
import { cache } from "react"

const library = createRequire(`${process.cwd()}/package.json`)(
  `./${process.env.HUIWU_DIST ?? ".next"}/server/library.cjs`,
)
library.addReactCache(cache)

/** @param {string} file */
export const loadModule = (file) => library.modules[file]()
