#import "letter.typ": biaosong, blank, fangsong, gap, heiti, kaiti, page-number, size
#import "page.typ": colon, local-paper, even-lines, sans
#import "report.typ": closing, draw-part, draw-parts, gap-list

// A report that is `official`: the type and margins of GB/T 9704, without a red head.

#let prose(part, subheadings, indent) = if part.kind in ("heading", "page") {
  if part.kind == "page" { pagebreak(weak: true) }
  block(sticky: true, par(if part.kind == "heading" { indent } + text(font: heiti, part.text)))
} else if part.kind == "text" {
  for line in part.text.split("\n") {
    if line.trim() in subheadings { block(sticky: true, par(indent + text(font: kaiti, line))) } else { par(indent + line) }
  }
} else if part.kind == "addressee" {
  block(sticky: true, par(part.text + colon))
} else if part.kind == "closing" {
  closing(part)
} else {
  set text(size: 11pt)
  set par(leading: 5pt, justify: false)
  draw-part(part)
}

#let draw(data) = {
  let head = data.head
  set document(title: head.title, author: head.author)
  set text(font: fangsong, fallback: false, size: size, top-edge: 0.88em, bottom-edge: -0.12em, lang: head.lang, region: if head.lang == "zh" { "CN" }, cjk-latin-spacing: none, overhang: false)
  set par(leading: gap, spacing: gap, justify: true)
  set page(
    paper: local-paper("a4"), margin: (top: 37mm, bottom: 35mm, inside: 28mm, outside: 26mm), foreground: page-number((format: "full"), all: true),
    background: if head.draft != "" { rotate(-35deg, text(font: sans, weight: "bold", size: 110pt, fill: rgb("#b3261e1c"), head.draft)) },
  )
  gap-list(data.gapLines)
  block(width: 100%, sticky: true, align(center, {
    set par(justify: false, leading: 11pt)
    context even-lines(head.titleWords, text.with(font: biaosong, weight: "bold", size: 22pt), 156mm)
    if head.subtitle != "" { context par(even-lines(head.subtitle.replace("，", "，\n").split("\n"), text.with(font: kaiti), 156mm)) }
  }))
  blank(1)
  draw-parts(data.blocks, part => prose(part, data.at("subheadings", default: ()), h(2em)))
}
