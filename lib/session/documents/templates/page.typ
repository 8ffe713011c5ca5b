// What all documents share: fonts, ink, the line at the foot of every page. Documents are set in sans, cards in serif.
// Each is a list of fonts, as in lib/platform/fonts.ts. The office's own fonts draw the characters that ours lack.
// No font of the machine ever steps in (fallback: false).
#let scripts = ("Noto Naskh Arabic", "Noto Serif Tibetan", "Noto Sans Mongolian", "Noto Sans Thai", "Noto Sans KR", ..json(bytes(sys.inputs.fonts)))
// A Chinese document takes digits, spaces and punctuation from the Chinese font, but no Latin, Greek or Cyrillic letters: that
// font lacks many and misplaces their accents. In a document without an opening ‘, every ’ is an apostrophe.
#let apostrophe = if "‘" in sys.inputs.parts { "" } else { "’" }
#let not-letters = regex("[^A-Za-z\u{c0}-\u{d6}\u{d8}-\u{f6}\u{f8}-\u{2bc}\u{300}-\u{52f}\u{1e00}-\u{1fff}" + apostrophe + "]")
#let by-language(latin, chinese) = if sys.inputs.lang == "zh" { ((name: chinese, covers: not-letters), latin) } else { (latin, chinese) }
#let sans = (..by-language("Noto Sans", "Noto Sans SC"), "Noto Sans Hebrew", ..scripts)
#let serif = (..by-language("Noto Serif", "Noto Serif SC"), "Noto Serif Devanagari", "Noto Serif Hebrew", ..scripts)
// Names in Arabic or Hebrew script: the words from the first such letter to the last. An apostrophe may stand for a geresh.
#let rtl-letter = "[\\p{Arabic}\\p{Hebrew}]"
#let rtl-run = rtl-letter + "(?:[^（(]*" + rtl-letter + ")?[\\p{M}'’]*"
#let starts-rtl = regex("^" + rtl-letter)
#let is-right-to-left(name) = name.contains(starts-rtl)
// Names are set with a narrow dot and narrow quotes, as measured in rules/fit.ts; lines are separated by "\n". The quotes of
// the Chinese fonts are narrow only in text that is not Chinese.
#let latin-quote = regex("’|[‘“]\\p{Latin}|\\p{Latin}”")
#let of-name(name) = {
  let line(words) = if is-right-to-left(words) { text(dir: rtl, words) } else { words }
  let words = name.replace(" ", "\u{a0}").split("\n").map(line).join(linebreak())
  if name.contains(latin-quote) { text(lang: "en", features: ("halt", "pwid"), words) } else { text(features: ("halt",), words) }
}
// Scripts that reach far below their line: Arabic, Tibetan, Mongolian.
#let is-deep(name) = name.contains(regex("[\u{600}-\u{6ff}\u{f00}-\u{fff}\u{1800}-\u{18af}]"))
// A name in a column: broken after a dot, at a space or before a bracket, never inside a part. Boxes follow each other
// from left to right, so words that read from right to left share one.
#let person(name) = {
  set text(bottom-edge: "descender") if is-deep(name)
  name.matches(regex(rtl-run + "|\\s+|（[^）]*）|[^\\s·（]+·?|·")).map(part => if part.text.trim() == "" { [ ] } else if part.text.starts-with("（") { box(part.text) } else if is-right-to-left(part.text) { box(text(dir: rtl, part.text.replace("·", "·\u{200b}"))) } else { part.text.replace("-", "-\n").split("\n").map(piece => box(of-name(piece))).join() }).join()
}
// Never broken inside. Without the joiners, which have no width, a box narrows the brackets and commas at its ends.
#let whole(words) = box("\u{2060}" + words + "\u{2060}")
// Short names and scopes of a list in a narrow column: broken between them. `most`: characters that fit the column.
#let listed(words, most: 7) = words.matches(regex("[^、；，]+[、；，]?|[、；，]")).map(part => if part.text.clusters().len() <= most + 1 { whole(part.text) } else { part.text }).join()
// A short remark in brackets stays in one piece: （2层）, （开幕）.
#let brackets(body) = {
  show regex("（[^（）]{1,6}）|\\([^()]{1,12}\\)"): it => whole(it.text)
  body
}
// The office's paper for an ISO size, as in lib/kernel/paper-size.ts.
#let on-letter = sys.inputs.series == "letter"
#let local-paper(size) = if on-letter { (a1: "arch-d", a2: "arch-c", a3: "us-tabloid", a4: "us-letter", a5: "us-statement").at(size) } else { size }
// Times with AM and PM need wider columns.
#let on-twelve-hours = sys.inputs.at("clock", default: "24") == "12"
#let wide-space(head) = if head.lang == "zh" { "　" } else { " · " }
#let colon = context if text.lang == "zh" { "：" } else { ":" }

#let ink = rgb("#1c1b19")
#let soft = rgb("#5b564d")
#let hair = 0.4pt + rgb("#a8a193")
#let seal = rgb("#b3261e")

// A file may hold several documents, each of which counts its own pages between the marks that `sheet` sets.
#let page-words(head) = context {
  let now = here().page()
  let pages-of(mark) = query(mark).map(found => found.location().page())
  let first = pages-of(<first-page>).filter(at => at <= now).at(-1, default: 1)
  let last = pages-of(<last-page>).filter(at => at >= now).at(0, default: counter(page).final().first())
  head.page.replace("{page}", str(now - first + 1)).replace("{pages}", str(last - first + 1))
}

#let draft-mark(head) = if head.draft != "" {
  box(stroke: 0.8pt + seal, inset: (x: 5pt, y: 2.5pt), radius: 2pt, baseline: 2.5pt, text(
    weight: "bold",
    fill: seal,
    head.draft,
  ))
}

#let foot(head) = {
  set text(size: 8pt, fill: soft)
  line(length: 100%, stroke: hair)
  v(-6pt)
  grid(
    columns: (auto, 1fr, auto),
    column-gutter: 10pt,
    align: horizon,
    draft-mark(head) + if head.draft != "" { h(6pt) } + head.stamp,
    align(center, head.title),
    page-words(head),
  )
}

// Lines of about the same length, broken only between `words`. `set-in` gives a text its type.
#let even-lines(words, set-in, width) = {
  let width-of(line) = measure(set-in(line)).width
  let whole = width-of(words.join())
  if whole <= width { return set-in(words.join()) }
  let wanted = whole / calc.ceil(whole / width)
  let lines = ("",)
  for word in words {
    let (now, more) = (lines.last(), lines.last() + word).map(width-of)
    let is-full = now > 0pt and (more > width or more - wanted > wanted - now) and (more > width or lines.len() < calc.ceil(whole / width))
    if is-full { lines.push(word) } else { lines.last() += word }
  }
  set-in(lines.join(linebreak()))
}

#let title-block(head, size: 18pt) = layout(room => block(width: 100%, align(center, {
  let mark = if head.draft != "" { h(8pt) + text(size: 11pt, draft-mark(head)) }
  even-lines(head.titleWords, text.with(weight: "bold", size: size, fill: ink), room.width - measure(mark).width)
  mark
  if head.subtitle != "" {
    linebreak()
    v(-2pt)
    text(size: 10pt, fill: soft, head.subtitle)
  }
})))

#let sheet(head, paper: "a4", flipped: false, margin: (x: 18mm, top: 16mm, bottom: 18mm), body) = {
  set document(title: head.title, author: head.author)
  set page(
    paper: local-paper(paper),
    flipped: flipped,
    margin: margin,
    footer-descent: 5mm,
    footer: foot(head),
    background: if head.draft != "" { rotate(-35deg, text(font: sans, weight: "bold", size: 110pt, fill: rgb("#b3261e1c"), head.draft)) },
  )
  // Offices write 1月13日 and 5排29座 without gaps.
  set text(cjk-latin-spacing: none, font: sans, fallback: false, size: 10pt, fill: ink, lang: head.lang, region: if head.lang == "zh" { "CN" } else { none })
  set text(features: ("pwid",)) if head.lang != "zh"
  [#metadata(none)<first-page>]
  body
  [#metadata(none)<last-page>]
}
