package rolltext

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// This file classifies cells and columns.

// cellType is the kind of value in a cell.
type cellType int

const (
	blank  cellType = iota
	words           // a name, or any other text
	number          // also a share, such as 12.5% or 125/1000
	mark            // yes or no
	code            // an address, a date, a flat such as 12B, or only punctuation
)

var (
	numeric = regexp.MustCompile(`(?i)^[-+]?[.,]?\d[\d.,' ]*(/ ?\d[\d.,' ]*|e[-+]?\d+)?` +
		` ?(%|‰|votes?|votos?|shares?|cotas?)?$`)
	yes = regexp.MustCompile(`(?i)^(✓|✔|x|y|yes|s|sim|true|verdadeiro|1|presente?)$`)
	no  = regexp.MustCompile(`(?i)^(|-|–|✗|n|no|n[aã]o|false|falso|0|absent|not present|ausente)$`)
)

func typeOf(cell string) cellType {
	isOneWord := !strings.Contains(cell, " ")
	switch {
	case cell == "":
		return blank
	case numeric.MatchString(cell):
		return number
	case strings.Contains(cell, "@"), !strings.ContainsFunc(cell, unicode.IsLetter):
		return code
	case isOneWord && strings.ContainsFunc(cell, unicode.IsDigit) && !isNickname(cell):
		return code
	case yes.MatchString(cell), no.MatchString(cell):
		return mark
	}
	return words
}

// isNickname reports whether a word with digits begins like a name, as "Ana2" does and "A12" does not.
func isNickname(word string) bool {
	const minLetters = 2
	return strings.IndexFunc(word, unicode.IsDigit) >= minLetters
}

// typeIn returns the most frequent type among the filled cells of a column.
func typeIn(rows []row, column int) cellType {
	var counts [code + 1]int
	for _, r := range rows {
		counts[typeOf(r.cell(column))]++
	}
	best := blank
	counts[blank] = 0
	for _, other := range []cellType{number, words, code, mark} {
		if counts[other] > counts[best] {
			best = other
		}
	}
	return best
}

// cellsIn returns the cells of a column that have the given type.
func cellsIn(rows []row, column int, of cellType) (cells []string) {
	for _, r := range rows {
		if cell := r.cell(column); typeOf(cell) == of {
			cells = append(cells, cell)
		}
	}
	return cells
}

func countDistinct(cells []string) int {
	return len(slices.Compact(slices.Sorted(slices.Values(cells))))
}

// oneOf compiles alternatives into an expression that must match a whole text.
func oneOf(words string) *regexp.Regexp { return regexp.MustCompile("^(" + words + ")$") }

// Known headings and words, in the form that plain returns.
var (
	nameHeading   = oneOf(`((full|member|owner|voter)s? )?names?|nomes?( completo| d[oa] \w+)?`)
	personHeading = oneOf(`(member|owner|voter|person|shareholder|` +
		`membro|socio|associado|cooperado|condomino|proprietario|eleitor|titular)s?`)
	firstHeading  = oneOf(`(first|given|fore) ?names?|first|primeiro nome|prenome|nome proprio`)
	lastHeading   = oneOf(`(last|family|sur) ?names?|last|sobrenome|apelidos|ultimo nome`)
	weightHeading = oneOf(`%|((number|no|n|numero|qtd|quantidade|total) (of |de )?|voting |vote )?` +
		`(vote|weight|share|percent|percentage|` +
		`voto|peso|cota|quota|acoe|fracao|fracao ideal|permilagem|percentual|porcentagem)s?` +
		`( d[eo] voto)?( %)?`)
	presentHeading = oneOf(`presente?`)
	proxyHeading   = oneOf(`represented by|proxy|representad[oa] por|procurador`)
	// otherHeading matches the columns whose numbers are certainly not weights.
	otherHeading = oneOf(`#|no?|nr|number|numero|((no?|numero) d[aeo] )?` +
		`(id|member|membership|flat|apartment|apt|unit|house|lot|plot|block|floor|room|` +
		`phone|telephone|mobile|zip|postcode|year|age|` +
		`apto?|ap|apartamento|unidade|casa|lote|bloco|andar|sala|` +
		`tel|telefone|celular|cpf|cnpj|rg|nif|cep|matricula|codigo|ano|idade)` +
		`( (no|nr|number|id|#))?`)
	totalName = oneOf(`(grand |sub ?)?totals?|total geral|totais|sum|soma`)
	totalWord = regexp.MustCompile(`\b((sub)?totals?|totais|sum|soma)\b`)

	remarkInBrackets = regexp.MustCompile(`\(.*\)`)
)

// plain returns the words of a heading in lower case, without accents, punctuation and remarks in brackets.
func plain(heading string) string {
	simplify := func(r rune) rune {
		switch {
		case unicode.Is(unicode.Mn, r):
			return -1
		case unicode.IsLetter(r), unicode.IsDigit(r), r == '%', r == '#':
			return unicode.ToLower(r)
		}
		return ' '
	}
	decomposed := norm.NFKD.String(remarkInBrackets.ReplaceAllString(heading, ""))
	return strings.Join(strings.Fields(strings.Map(simplify, decomposed)), " ")
}

// find returns the first column whose cell matches heading, or None.
func (r row) find(heading *regexp.Regexp) int {
	return slices.IndexFunc(r.cells, func(cell string) bool { return heading.MatchString(plain(cell)) })
}
