import { PHASE_PRODUCTION_BUILD, PHASE_PRODUCTION_SERVER } from "next/constants.js"

// Offices are on closed networks. Next reads this after its configuration, however it was started.
process.env.NEXT_TELEMETRY_DISABLED = "1"

// Several developer servers side by side each need a folder of their own (lib/cli/dev.ts).
const dist = process.env.HUIWU_DIST

/** @type {import("next").NextConfig} */
const config = {
  ...(dist ? { distDir: dist } : {}),
  // Types are checked once, by `npm run check` and `npm test`; a build on the office's machine need not do it again.
  typescript: { ignoreBuildErrors: true, ...(dist ? { tsconfigPath: process.env.HUIWU_TSCONFIG } : {}) },
  poweredByHeader: false,
  reactStrictMode: true,
  serverExternalPackages: [
    "@e965/xlsx",
    "@myriaddreamin/typst-ts-node-compiler",
    "@prisma/schema-engine-wasm",
    "@prisma/adapter-pg",
    "fontkit",
    "docx",
    "imapflow",
    "jose",
    "mammoth",
    "nodemailer",
    "openid-client",
    "pg",
    "prom-client",
    "tinypool",
    "undici",
  ],
  headers: async () => [
    // Pages get their policy from proxy.ts. Nothing of ours is shown in a frame.
    {
      source: "/:path*",
      headers: [
        { key: "X-Content-Type-Options", value: "nosniff" },
        { key: "X-Frame-Options", value: "DENY" },
        // Addresses hold ids, searches and personal links, and must not leak into other sites' logs. Not no-referrer: browsers then post
        // forms with the origin "null", which server actions refuse, and a page could not be answered without scripts.
        { key: "Referrer-Policy", value: "same-origin" },
      ],
    },
    // Named by their contents: bin/own-page-files.mjs.
    { source: "/own/:path*", headers: [{ key: "Cache-Control", value: "public, max-age=31536000, immutable" }] },
    // The framework compresses what a route handler returns only when its type is named here.
    ...["/p/:link", "/s/:token"].map((source) => ({
      source,
      headers: [{ key: "Content-Type", value: "text/html; charset=utf-8" }],
    })),
    // A personal link (or a door's) must not get into search engines.
    ...["/p/:path*", "/s/:path*", "/n/:path*", "/r/:path*", "/door/:path*", "/screen/:path*", "/set-password"].map(
      (source) => ({
        source,
        headers: [{ key: "X-Robots-Tag", value: "noindex, nofollow" }],
      }),
    ),
  ],
  rewrites: async () => [
    // Browsers ask for it by this name where a page has not told them of its icon yet.
    { source: "/favicon.ico", destination: "/icon.svg" },
    // The API answers for its root too.
    { source: "/api/v1", destination: "/api/v1/-" },
  ],
  // Addresses hold secret links, and arguments of actions hold passwords: they are never written to the console.
  logging: { incomingRequests: false, serverFunctions: false },
  turbopack: {
    root: import.meta.dirname,
    // Its "module" file is ESM in a package that calls itself CommonJS, which the bundler refuses; "main" is sound.
    resolveAlias: { "chinese-days": "chinese-days/dist/index.min.js" },
  },
  experimental: {
    serverActions: { bodySizeLimit: "12mb" },
    proxyClientMaxBodySize: "12mb",
    // The built server does not read source maps, and they are most of what a build writes.
    turbopackSourceMaps: process.env.NODE_ENV === "development",
    // An office builds each version once, and writing the cache would slow that build.
    turbopackFileSystemCacheForBuild: false,
    // A page is loaded when it is first asked for: the start is quicker, and a page that nobody opens takes no memory.
    preloadEntriesOnStart: false,
  },
}

/** The configuration of a production build, which compiles lib/ once. The development server compiles it as usual, for hot reload. */
async function withServerLibrary() {
  const { buildLibrary, libraryRules } = await import("./bin/server-library/build.mjs")
  return {
    ...config,
    turbopack: { ...config.turbopack, rules: libraryRules },
    compiler: { runAfterProductionCompile: ({ distDir }) => buildLibrary(distDir, config.serverExternalPackages) },
  }
}

/**
 * The compiler's settings of next-intl are needed to build. They load a compiler of 40 MB, as a configuration in TypeScript
 * would, which the built server keeps in memory for nothing.
 *
 * @param {string} phase
 */
export default async function settings(phase) {
  if (phase === PHASE_PRODUCTION_SERVER) return config
  const { default: createNextIntlPlugin } = await import("next-intl/plugin")
  return createNextIntlPlugin("./lib/platform/i18n.ts")(
    phase === PHASE_PRODUCTION_BUILD ? await withServerLibrary() : config,
  )
}
