package rolltext

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
)

// This file decides what each column holds.

// layout holds the indexes of the columns, or -1 for those that a table lacks.
type layout struct {
	name                   []int
	joint                  string // between the parts of a name
	weight, present, proxy int
	decimal                string // the decimal mark, if the header implies it
}

func (l *layout) nameIn(r row) string {
	var parts []string
	for _, column := range l.name {
		if part := r.cell(column); part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, l.joint)
}

func oneOf(words string) *regexp.Regexp { return regexp.MustCompile("^(" + words + ")$") }

// Headings, in the form that plain returns.
var (
	nameHeading   = oneOf(`((full|member|owner|voter)s? )?names?|nomes?( completo| d[oa] \w+)?`)
	personHeading = oneOf(`(member|owner|voter|person|shareholder|membro|socio|associado|cooperado|condomino|proprietario|eleitor|titular)s?`)
	firstHeading  = oneOf(`(first|given|fore) ?names?|first|primeiro nome|prenome|nome proprio`)
	lastHeading   = oneOf(`(last|family|sur) ?names?|last|sobrenome|apelidos|ultimo nome`)
	weightHeading = oneOf(`%|((number|no|n|numero|qtd|quantidade|total) (of |de )?|voting |vote )?` +
		`(vote|weight|share|percent|percentage|voto|peso|cota|quota|acoe|fracao|fracao ideal|permilagem|percentual|porcentagem)s?( d[eo] voto)?( %)?`)
	presentHeading = oneOf(`presente?`)
	proxyHeading   = oneOf(`represented by|proxy|representad[oa] por|procurador`)
	// otherHeading matches the columns whose numbers are certainly not weights.
	otherHeading = oneOf(`#|no?|nr|number|numero|((no?|numero) d[aeo] )?(id|member|membership|flat|apartment|apt|unit|house|lot|block|floor|room|phone|telephone|` +
		`mobile|zip|postcode|year|age|apto?|ap|apartamento|unidade|casa|lote|bloco|andar|sala|tel|telefone|celular|cpf|cnpj|rg|nif|cep|matricula|codigo|ano|idade)( (no|nr|number|id|#))?`)
	totalRow = oneOf(`(grand |sub)?totals?|total geral|totais|sum|soma`)

	remark  = regexp.MustCompile(`\(.*\)`)
	numeric = regexp.MustCompile(`(?i)^[-+]?[.,]?\d[\d.,' ]*(/\d+|e[-+]?\d+)? ?(%|votes?|votos?|shares?|cotas?)?$`)
	small   = regexp.MustCompile(`^[1-9]\d?$`)
)

// exports maps the headers that card.CSV writes to their decimal marks.
var exports = map[string]string{"Name,Votes,Present,Represented by": ".", "Nome,Votos,Presente,Representado por": ","}

// plain returns the words of a heading in lower case, without accents, punctuation and remarks in brackets.
func plain(heading string) string {
	return strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Mn, r):
			return -1
		case unicode.IsLetter(r) || unicode.IsDigit(r) || r == '%' || r == '#':
			return unicode.ToLower(r)
		}
		return ' '
	}, norm.NFKD.String(remark.ReplaceAllString(heading, "")))), " ")
}

func (r row) find(heading *regexp.Regexp) int {
	return slices.IndexFunc(r.cells, func(cell string) bool { return heading.MatchString(plain(cell)) })
}

// isHeader reports whether r is a header. A word such as "Owner" or "Cota" can also be a role or a surname.
func (r row) isHeader() bool {
	named := r.find(nameHeading) >= 0 || r.find(firstHeading) >= 0 && r.find(lastHeading) >= 0 || r.find(personHeading) == 0
	return !slices.ContainsFunc(r.cells, numeric.MatchString) && (named || r.find(weightHeading) >= 0 && r.find(personHeading) >= 0)
}

// maxTitleRows limits the rows above a header.
const maxTitleRows = 5

// layout finds the columns, and removes the rows that are not entries: titles, headers and totals.
func (t *table) layout() (*layout, error) {
	l := &layout{joint: " ", weight: -1, present: -1, proxy: -1}
	t.rows = slices.DeleteFunc(t.rows, func(r row) bool {
		first := slices.IndexFunc(r.cells, func(cell string) bool { return cell != "" })
		return totalRow.MatchString(plain(r.cells[first]))
	})
	for i, r := range t.rows[:min(len(t.rows), maxTitleRows+1)] {
		weighted := r.find(weightHeading)
		if (r.isHeader() || weighted >= 0 && t.numbersIn(weighted) != nil) && (i == 0 || len(r.cells) > 1) {
			t.rows = slices.DeleteFunc(t.rows[i+1:], func(other row) bool { return slices.Equal(other.cells, r.cells) })
			if len(r.cells) == 1 { // the rows may still read "Silva, Ana"
				break
			}
			return l, t.readHeader(l, r)
		}
		if slices.ContainsFunc(r.cells[1:], numeric.MatchString) { // an entry, not a title
			break
		}
	}
	return l, t.inferColumns(l)
}

func (t *table) readHeader(l *layout, header row) error {
	l.weight, l.present, l.proxy = header.find(weightHeading), header.find(presentHeading), header.find(proxyHeading)
	l.decimal = exports[strings.Join(header.cells, ",")]
	for _, heading := range []*regexp.Regexp{firstHeading, nameHeading, personHeading} {
		if column := header.find(heading); column >= 0 && l.name == nil {
			l.name = []int{column}
		}
	}
	if last := header.find(lastHeading); last >= 0 {
		l.name = append(l.name, last)
	}
	if l.name == nil {
		l.name = []int{slices.IndexFunc(header.cells, func(cell string) bool { return cell != "" && !weightHeading.MatchString(plain(cell)) })}
	}
	for _, r := range t.rows {
		if len(r.cells) > len(header.cells) {
			return chat.Errorf(chat.CodeInvalid, "Row %d has more cells than the header.", r.number).WithHint("Name every column, and put quotation marks around a cell that has a comma.")
		}
	}
	for column, cell := range header.cells {
		switch heading := plain(cell); {
		case column == l.weight || column == l.present || column == l.proxy || slices.Contains(l.name, column):
		case weightHeading.MatchString(heading):
			return chat.Errorf(chat.CodeInvalid, "Row %d names two columns of votes: %q and %q.", header.number, header.cells[l.weight], cell).WithHint("Rename or remove one of them.")
		case l.weight < 0 && !otherHeading.MatchString(heading) && t.numbersIn(column) != nil:
			return chat.Errorf(chat.CodeInvalid, "It is not clear whether the column %q holds votes.", cell).WithHint("If it does, call it Votes. If not, call it ID.")
		}
	}
	return nil
}

// inferColumns finds the columns of a table without a header.
func (t *table) inferColumns(l *layout) error {
	width := 0
	for _, r := range t.rows {
		width = max(width, len(r.cells))
	}
	if t.typed {
		l.joint = ", "
	}
	for column := range width {
		numbers := t.numbersIn(column)
		switch {
		case numbers == nil:
			if t.namesIn(column, l.name == nil) && (l.name == nil || l.name[len(l.name)-1] == column-1 && (t.typed || len(l.name) == 1)) {
				l.name = append(l.name, column)
			}
		case column == 0 && (width == 1 || countsRows(numbers)):
		case l.weight >= 0 || !areWeights(numbers):
			return t.unclear(column)
		default:
			l.weight = column
		}
	}
	if l.name == nil && l.weight != 0 {
		l.name = []int{0}
	}
	if len(t.rows) == 1 && t.typed && len(l.name) > 2 && l.weight < 0 { // "Ana, Bo, Cy"
		only := t.rows[0]
		t.rows, l.name = nil, []int{0}
		for _, name := range only.cells {
			t.rows = append(t.rows, row{only.number, []string{name}})
		}
	}
	return nil
}

func (t *table) unclear(column int) error {
	r := t.rows[slices.IndexFunc(t.rows, func(r row) bool { return numeric.MatchString(r.cell(column)) })]
	return chat.Errorf(chat.CodeInvalid, "It is not clear whether %q in row %d is a number of votes.", r.cell(column), r.number).
		WithHint("Name the columns in a first row, such as: Name, Votes. Call a column of other numbers ID.")
}

// numbersIn returns the numbers in a column, or nil if most of its filled cells are something else.
func (t *table) numbersIn(column int) (numbers []string) {
	others := 0
	for _, r := range t.rows {
		if cell := r.cell(column); numeric.MatchString(cell) {
			numbers = append(numbers, cell)
		} else if cell != "" {
			others++
		}
	}
	if others > len(numbers) {
		return nil
	}
	return numbers
}

// namesIn reports whether most filled cells of a column can be names. Only the first part of a name may have digits.
func (t *table) namesIn(column int, first bool) bool {
	balance := 0
	for _, r := range t.rows {
		switch cell := r.cell(column); {
		case cell == "":
		case strings.Contains(cell, "@") || !strings.ContainsFunc(cell, unicode.IsLetter) || strings.ContainsFunc(cell, unicode.IsDigit) && (!first || unicode.IsDigit(rune(cell[0]))):
			balance--
		default:
			balance++
		}
	}
	return balance > 0
}

// countsRows reports whether numbers are whole and increasing, as the numbers of rows or flats are.
func countsRows(numbers []string) bool {
	for i, n := range numbers {
		if strings.Trim(n, "0123456789") != "" || i > 0 && (len(n) < len(numbers[i-1]) || len(n) == len(numbers[i-1]) && n <= numbers[i-1]) {
			return false
		}
	}
	return len(numbers) > 1
}

// areWeights reports whether numbers without a heading cannot be flat or membership numbers: one has decimals or a percent
// sign, or they are small and not all different.
func areWeights(numbers []string) bool {
	if slices.ContainsFunc(numbers, func(n string) bool { return strings.ContainsAny(n, ".,%") }) {
		return true
	}
	repeated := len(slices.Compact(slices.Sorted(slices.Values(numbers)))) < len(numbers)
	return repeated && !slices.ContainsFunc(numbers, func(n string) bool { return !small.MatchString(n) })
}
