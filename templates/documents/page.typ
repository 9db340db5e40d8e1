// What every document has: paper, type, and a footer with the page.

// What no dictionary divides, as a pasted list of addresses, would run off the paper.
// The breaks are copied with the text, so links, which are divided anyway, get none.
#let unbroken = regex("\S{70,}")
#let breakable(word) = if "://" in word.text { word.text } else {
  word.text.clusters().chunks(10).map(array.join).join(sym.zws)
}

// A tab has no width here: the figures of a pasted table would run into each other.
// A show rule cannot do this, since it fails in a paragraph with some hundred of them.
#let spaced(value) = if type(value) == str {
  value.replace("\t", sym.space.quad).replace(unbroken, breakable)
} else if type(value) == array {
  value.map(spaced)
} else if type(value) == dictionary {
  value.pairs().map(spaced).to-dict()
} else { value }
#let content = spaced(json(bytes(sys.inputs.content)))

#let page-of-ours(body) = {
  set document(title: sys.inputs.title, date: auto)
  set text(lang: sys.inputs.language, size: 10.5pt, font: "Libertinus Serif")
  // A word is divided only as a last resort. At a much higher cost it would overflow instead.
  set text(hyphenate: true, costs: (hyphenation: 100000%))
  set page(
    paper: "a4",
    margin: (x: 25mm, y: 24mm),
    footer: context align(right, text(9pt, counter(page).display("1 / 1", both: true))),
  )
  set par(leading: 0.7em, spacing: 1.1em, linebreaks: "optimized")
  set table(stroke: (x, y) => (bottom: if y == 0 { 0.8pt } else { 0.3pt + luma(180) }), inset: 6pt)
  show heading: set block(above: 1.4em, below: 0.8em)
  body
}

// What somebody wrote with a few marks: lists, quotations, headings, bold and italics.
#let prose(paragraphs) = for paragraph in paragraphs {
  block(inset: (left: paragraph.level * 1em), sticky: paragraph.heading, par({
    if paragraph.mark != "" [#paragraph.mark ]
    for each in paragraph.words {
      let words = if each.emphasised { emph(each.text) } else { each.text }
      if each.strong or paragraph.heading { strong(words) } else { words }
    }
  }))
}
