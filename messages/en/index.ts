/** All words of this language as the browser gets them: one file, cached. Every language's folder has this same file. */
export default import.meta.glob<object>("./*/*.json", { eager: true, import: "default" })
