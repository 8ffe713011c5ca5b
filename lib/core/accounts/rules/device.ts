/** The first that fits names the browser: most claim to be several others as well. */
const BROWSERS: readonly (readonly [name: string, mark: RegExp])[] = [
  ["WeChat", /MicroMessenger/],
  ["DingTalk", /DingTalk/],
  ["360", /QIHU|360SE|360EE/],
  ["QQ", /QQBrowser/],
  ["Edge", /Edge?\/|EdgA\/|EdgiOS/],
  ["Firefox", /Firefox|FxiOS/],
  ["Chrome", /Chrome|CriOS/],
  ["Safari", /Safari/],
]
const SYSTEMS: readonly (readonly [name: string, mark: RegExp])[] = [
  ["HarmonyOS", /HarmonyOS|OpenHarmony/],
  ["Android", /Android/],
  ["iPhone", /iPhone/],
  ["iPad", /iPad/],
  ["Windows", /Windows/],
  ["macOS", /Mac OS X/],
  ["Linux", /Linux|X11/],
]

/** Browser and system in a few words ("Edge · Windows"), so that people know their devices again. "" when it says nothing known. */
export const deviceOf = (agent: string): string =>
  [BROWSERS, SYSTEMS].flatMap((known) => known.find(([, mark]) => mark.test(agent))?.[0] ?? []).join(" · ")
