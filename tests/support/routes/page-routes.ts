import { readdirSync } from "node:fs"

/** The address of every page.tsx below a folder of app, with its parameters in square brackets. */
export const pageRoutes = (folder = "app"): string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /(^|\/)page\.tsx$/.test(file))
    .map((file) => `/${file.replace(/\([^)]*\)\//g, "").replace(/\/?page\.tsx$/, "")}`)
    .sort()
