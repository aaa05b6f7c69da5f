package kit

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/fold"
)

// CardsAtOnce is how many cards a CardList shows initially, and how many each click on "show more" adds.
const CardsAtOnce = 40

// CardList is a column of Cards, one per person. A long list is truncated and gets a search field.
type CardList struct {
	OnSize func() // called after the user filters or expands the list

	Root   *fyne.Container
	find   *Entry
	column *fyne.Container
	more   *Button
	all    []CardWords
	open   func(i int)
	limit  int // maximum number of cards shown
}

// NewCardList returns an empty list.
func NewCardList() *CardList {
	l := &CardList{find: NewEntry(Tr(phrase.FindPerson)), column: Column(2), limit: CardsAtOnce}
	show := func(limit int) {
		l.limit = limit
		l.fill()
		l.OnSize()
	}
	l.find.OnChanged = func(string) { show(CardsAtOnce) }
	l.more = NewButton("", nil, func() { show(l.limit + CardsAtOnce) })
	l.more.Importance = widget.LowImportance
	l.Root = Column(4, l.find, l.column, l.more)
	l.fill()
	return l
}

// Set shows cards. A click on one calls open with its index.
func (l *CardList) Set(cards []CardWords, open func(i int)) {
	l.all, l.open = cards, open
	l.fill()
}

func (l *CardList) fill() {
	wanted, found := fold.String(strings.TrimSpace(l.find.Text)), 0
	for i, words := range l.all {
		if wanted != "" && !strings.Contains(fold.String(words.Title), wanted) {
			continue
		}
		switch tap := func() { l.open(i) }; {
		case found >= l.limit:
		case found < len(l.column.Objects):
			l.column.Objects[found].(*CardButton).Set(words, tap)
		default:
			l.column.Objects = append(l.column.Objects, NewCardButton(words, tap))
		}
		found++
	}
	shown := min(found, l.limit)
	l.column.Objects = l.column.Objects[:shown]
	l.more.SetText(Tr(phrase.ShowMore, locale.Args{"Count": Lang().Number(uint64(found - shown))}))
	SetVisible(l.more, found > shown)
	SetVisible(l.find, len(l.all) > CardsAtOnce || l.find.Text != "")
	Relayout(l.column)
	Relayout(l.Root)
}
