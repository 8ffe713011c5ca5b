#import "page.typ": sans, scripts, serif

// An official paper after GB/T 9704-2012: `letterPaper` in lib/session/letters/schema.ts.

// The fonts of the standard are not free. They are used where the office has added them; else ours stand in.
#let chain(names, ours) = (..names.filter(name => name in scripts), ..ours)
#let fangsong = chain(("FangSong_GB2312", "FangSong", "FZFangSong-Z02S"), serif)
#let heiti = chain(("SimHei", "FZHei-B01S"), sans)
#let kaiti = chain(("KaiTi_GB2312", "KaiTi", "FZKai-Z03S"), serif)
#let biaosong = chain(("FZXiaoBiaoSong-B05S", "FZXiaoBiaoSong-B05"), serif)
#let red = rgb("#e60012")

// 3号, and 22 lines in 225 mm. A line is as high as its characters, so margins are measured to the ink.
#let size = 15.75pt
#let pitch = 29.6pt
#let gap = pitch - size
#let blank(lines) = context v(lines * (size + par.leading.to-absolute()))

#let heading-of(lines) = block(width: 100%, sticky: true, align(center, text(font: biaosong, weight: "bold", size: 22pt, par(justify: false, leading: 11pt, lines.join(linebreak())))))

// The issuer in red, narrowed where it is longer than the line.
#let mark(words, height) = context {
  let whole = text(font: biaosong, weight: "bold", size: height, fill: red, words)
  let width = calc.max(1pt, measure(whole).width)
  scale(x: calc.min(1, 156mm / width) * 100%, reflow: true, box(width: width + 0.1pt, whole))
}

#let double-line(first, second) = stack(spacing: 0.6mm, ..(first, second).map(height => rect(width: 170mm, height: height, fill: red)))

// The full format and that of minutes have a red line under the number, and a 版记.
#let is-full(data) = data.format != "letter"

#let head(data) = if is-full(data) {
  block(width: 100%, inset: (top: 35mm), align(center, mark(data.at("mark", default: data.issuer + "文件"), 18mm)))
  blank(2)
  align(center, data.number)
  block(above: 4mm, rect(width: 156mm, height: 0.5mm, fill: red))
} else {
  place(top + center, dy: -7mm, mark(data.issuer, 13mm))
  place(top + center, dy: 10mm, double-line(1mm, 0.35mm))
  place(bottom + center, dy: 15mm, double-line(0.35mm, 1mm))
  block(width: 100%, inset: (top: 12mm + gap), align(right, data.number))
}

// With a seal the date ends four characters from the right, the issuer is centred over it, and 42 mm stay free for the seal.
#let signature(data) = block(width: 100%, breakable: false, context {
  let (issuer, date) = (data.issuer, data.date).map(words => measure(words).width)
  let at(inset, words) = pad(right: calc.max(0pt, inset), align(right, words))
  blank(if data.sealed { 3 } else { 1 })
  let inset = if data.sealed { 4 * size + (date - issuer) / 2 } else { calc.max(2 * size, 4 * size + date - issuer) }
  at(inset, data.issuer)
  at(if data.sealed { 4 * size } else { inset + issuer - date - 2 * size }, data.date)
  if data.contact != "" { par(h(2em) + "（" + data.contact + "）") }
})

// Who came (§10.3): further lines begin under the first name. Minutes bear neither a signature nor a seal.
#let lists(data) = if data.lists.len() > 0 {
  blank(1)
  for list in data.lists {
    block(sticky: true, par(justify: false, hanging-indent: (3 + list.label.clusters().len()) * 1em, h(2em) + text(font: heiti, list.label + "：") + list.text.split("、").map(name => if name.clusters().len() > 4 { name } else { box(baseline: 0.12em, name) }).join("、")))
  }
}

// 版记: its last line is the lower edge of the type area.
#let colophon(data) = {
  set text(size: 14pt)
  set par(leading: gap, justify: true)
  let row(body) = block(width: 100%, inset: (x: 1em, y: 7pt), body)
  let rule(height) = rect(width: 100%, height: height, fill: black)
  let copies = if data.copiesTo == "" { () } else { (row(par(hanging-indent: 3em, "抄送：" + data.copiesTo + "。")),) }
  if not is-full(data) { return copies.join() }
  stack(rule(0.35mm), ..copies, ..copies.map(_ => rule(0.25mm)), row(data.issuer + h(1fr) + data.date + "印发"), rule(0.35mm))
}

// The dashes stand 7 mm below the type area. A landscape page has its number where it is when the sheet is bound upright.
// Where a blank page comes before the page of the 版记, neither has a number (§7.5).
#let is-numbered(data) = {
  let written = query(<end-of-part>).map(end => end.location().page()).fold(1, calc.max)
  let after-blank = here().page() > written and counter(page).final().first() > written + 1
  not after-blank and (is-full(data) or here().page() > 1)
}
#let page-number(data, all: false) = context if all or is-numbered(data) {
  let number = text(font: serif, size: 14pt, "— " + str(here().page()) + " —")
  let sheet = box(width: 210mm, height: 297mm, place(top, dy: 269mm - 7pt, box(width: 100%, inset: (x: 26mm + 14pt), align(if calc.odd(here().page()) { right } else { left }, number))))
  if page.flipped { place(center + horizon, rotate(90deg, sheet)) } else { sheet }
}

// Whether the 版记 has room under what ends at `end`.
#let has-room(data, end, landscape: false) = {
  let (width, foot) = if landscape { (225mm, 184mm) } else { (156mm, 262mm) }
  end.y + gap + measure(colophon(data), width: width).height < foot
}
// Whether it stands under the last annex, which has to end on an even page.
#let is-under-annex(data) = data.format == "full" and data.tables.len() > 0 and {
  let end = query(<end-of-part>).at(-1, default: none)
  end != none and calc.even(end.location().page()) and has-room(data, end.location().position(), landscape: data.tables.last().landscape)
}

#let figure-only = regex("^[0-9./%—]+$")
// Turned a quarter to the left, a landscape page has the head of its table at the binding.
#let annex(part, number, at-foot) = page(flipped: part.landscape, ..if part.landscape { (margin: (top: 28mm, bottom: 26mm, left: 35mm, right: 37mm)) }, {
  par(text(font: heiti, "附件" + number))
  blank(if part.landscape { 0 } else { 1 })
  heading-of((part.title,))
  set text(size: 11pt)
  set par(leading: 4pt, justify: false)
  // A form is filled in by hand, so its rows are taller.
  let is-form = part.foot != "" and part.rows.flatten().any(cell => cell.trim() == "")
  table(
    columns: part.columns.map(column => column.width * 1fr), stroke: 0.5pt, align: horizon, inset: (x: 4pt, y: if is-form { 11pt } else { 5pt }),
    ..if part.columns.any(column => column.header != "") { (table.header(..part.columns.map(column => align(center, text(font: heiti, column.header)))),) },
    ..part.rows.flatten().map(cell => table.cell(breakable: false, align: horizon + if cell.contains(figure-only) { center } else { left }, if cell == "" { v(1em) } else { cell })),
  )
  part.foot
  [#metadata(none) <end-of-part>]
  at-foot
})

// A table within the text. Its head is repeated on every page.
#let text-table(part) = {
  set text(size: 12pt)
  set par(leading: 5pt, justify: false)
  let headers = part.columns.map(column => column.header)
  table(
    columns: part.columns.map(column => column.width * 1fr), stroke: 0.5pt, inset: (x: 4pt, y: 7pt),
    align: (x, _) => horizon + if part.columns.at(x).width > 16 { left } else { center },
    ..if headers.any(header => header != "") { (table.header(..headers.map(header => align(center, text(font: heiti, header)))),) },
    ..part.rows.flatten().map(cell => table.cell(breakable: cell.len() > 300, cell)),
  )
}

// A text that is a few lines too long for one page is set closer (§7.3.5.5), down to lines of 23.6 pt.
#let fitted(data, body) = context {
  let spaced(less) = { set par(leading: gap - less, spacing: gap - less); body }
  let height(part) = measure(part, width: 156mm).height
  let room = 225mm - height(head(data)) - gap - if is-full(data) or colophon(data) == none { 0pt } else { gap + height(colophon(data)) }
  let is-near = height(body) < 1.5 * room
  spaced(if is-near { range(7).map(less => less * 1pt).find(less => height(spaced(less)) < room) } + 0pt)
}

#let draw(data) = {
  set document(title: data.title.join(), author: data.issuer)
  set text(font: fangsong, fallback: false, size: size, top-edge: 0.88em, bottom-edge: -0.12em, lang: "zh", region: "CN", cjk-latin-spacing: none, overhang: false)
  set par(leading: gap, spacing: gap, justify: true)
  set page(
    paper: "a4", margin: (top: 37mm, bottom: 35mm, inside: 28mm, outside: 26mm), foreground: page-number(data),
    background: if data.signedBy == "" { rotate(-35deg, text(font: sans, weight: "bold", size: 110pt, fill: rgb("#b3261e1c"), "未签发")) },
  )
  let annexes = data.tables.map(part => part.title) + data.files
  let number(at) = if annexes.len() > 1 { str(at + 1) } else { "" }
  let paragraph(line, sticky: false) = if "table" in line { block(above: gap, below: gap, text-table(line.table)) } else {
    block(sticky: sticky or line.level > 0, par(h(2em) + text(font: (fangsong, heiti, kaiti).at(line.level), line.text)))
  }
  // No seal stands on a page without any of the text, so the last paragraph belongs to the ending, with its heading.
  let last = calc.max(0, data.body.len() - 1)
  while last > 0 and data.body.at(last - 1).level > 0 { last -= 1 }
  let ending = {
    for line in data.body.slice(last) { paragraph(line, sticky: true) }
    if annexes.len() > 0 {
      block(sticky: true, inset: (left: 2em, top: pitch), grid(
        columns: (3em, auto, 1fr), row-gutter: gap,
        ..annexes.enumerate().map(((at, title)) => (if at == 0 { box(width: 4em, "附件：") }, if annexes.len() > 1 { number(at) + "." + h(0.3em) }, title)).flatten(),
      ))
    }
    // Minutes keep room for their 版记, which so takes the ending along to a new page.
    if data.format == "minutes" { lists(data) + context block(breakable: false, above: 7pt, height: measure(colophon(data), width: 156mm).height) } else { signature(data) }
  }
  let opening = {
    blank(2)
    heading-of(data.title)
    blank(1)
    if data.format != "minutes" { par(data.addressees + "：") }
    for line in data.body.slice(0, last) { paragraph(line) }
  }
  head(data)
  if data.format == "full" { opening } else { fitted(data, opening + ending) }
  // An ending that would leave the 版记 no room on an even page moves to the next, which would otherwise stay blank.
  if data.format == "full" and data.tables.len() == 0 and last > 0 {
    [#metadata(none) <before-ending>]
    context {
      let (page, y, ..) = locate(<before-ending>).position()
      let height = gap + measure(ending, width: 156mm).height
      if calc.even(page) and height < 150mm and not has-room(data, (y: y + height)) { pagebreak(weak: true) }
    }
  }
  if data.format == "full" { ending }
  [#metadata(none) <end-of-text>]
  [#metadata(none) <end-of-part>]
  // The 版记 of a letter is one line, which takes no page of its own after an upright annex.
  let is-on-annex = not is-full(data) and data.tables.len() > 0 and not data.tables.last().landscape
  let at-foot = if is-on-annex { if colophon(data) != none { place(bottom, float: true, colophon(data)) } } else {
    context if is-under-annex(data) { place(bottom, colophon(data)) }
  }
  for (at, part) in data.tables.enumerate() { annex(part, number(at), if at == data.tables.len() - 1 { at-foot }) }
  if colophon(data) != none and not is-on-annex {
    context if not is-under-annex(data) {
      let end = locate(<end-of-text>).position()
      let fits = data.tables.len() == 0 and (data.format == "minutes" or has-room(data, end))
      if not fits or (data.format == "full" and calc.odd(end.page)) { pagebreak(weak: true, to: if data.format == "full" { "even" }) }
      place(bottom, colophon(data))
    }
  }
}
