package cards

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/kit"
)

// voting adds the controls shared by polls and decisions. It returns the "hide counts" checkbox, and a
// function that sets the spec's closing time relative to now.
func (f *form) voting(now func() time.Time) (hide *kit.Toggle, start func()) {
	hide = f.toggle(kit.Tr(phrase.MeetHideCounts), "", &f.spec.HideCounts)
	f.toggle(kit.Tr(phrase.MeetHideNames), phrase.PollNotSecret, &f.spec.HideNames)
	var life time.Duration
	closes := kit.RowWords{Icon: theme.HistoryIcon(), Title: kit.Tr(phrase.MeetCloses)}
	f.add(kit.NewChoiceRow(closes, cardview.ClosingTimes, 0, timeName, func(t time.Duration) { life = t }))
	return hide, func() {
		f.spec.Until = (time.Time{})
		if life > 0 {
			f.spec.Until = now().Add(life)
		}
	}
}

// options holds the input fields for a poll's options. There is always an empty field at the end, up to
// chat.MaxOptions.
type options struct {
	form   *form
	root   *fyne.Container
	remark *kit.Remark
	lines  []*kit.Entry
	right  []*kit.Toggle // each option's "correct answer" checkbox
	quiz   bool
}

func (d *Controller) askPoll() {
	f := d.newForm(chat.CardPoll, phrase.MeetNewPoll, kit.Tr(phrase.MeetQuestion), "")
	o := &options{form: f, root: kit.Column(4), remark: kit.NewRemark()}
	o.remark.OnSize = f.fit
	o.grow()
	o.grow()
	f.title.OnSubmitted = func() { f.Canvas.Focus(o.lines[0]) }
	f.add(kit.Labelled(kit.Tr(phrase.MeetOptions), o.root), o.remark.Text)
	f.toggle(kit.Tr(phrase.MeetSeveral), "", &f.spec.Several)
	quiz := f.toggle(kit.Tr(phrase.CardQuiz), phrase.MeetQuizAbout, &o.quiz)
	hide, start := f.voting(d.Calls.Now)
	note, hidden := quiz.OnChanged, false // hidden saves "hide counts" from before quiz mode
	quiz.OnChanged = func(on bool) {
		if on {
			hidden = hide.Checked
		}
		hide.SetChecked(on || hidden) // counts would give the answer away
		for _, right := range o.right {
			kit.SetVisible(right, on)
		}
		o.root.Refresh()
		note(on)
	}
	f.fill = func() bool {
		start()
		return o.fill()
	}
	f.show()
}

// grow adds an empty option field.
func (o *options) grow() {
	i := len(o.lines)
	line := kit.NewEntry(kit.Tr(phrase.MeetAddOption))
	right := kit.NewToggle(kit.Tr(phrase.PollRight), false)
	o.lines, o.right = append(o.lines, line), append(o.right, right)
	kit.SetVisible(right, o.quiz)
	o.root.Add(container.NewBorder(nil, nil, nil, right, kit.WheelPast(line)))
	line.OnChanged = func(text string) {
		o.remark.Set("", false)
		if i == len(o.lines)-1 && text != "" && len(o.lines) < chat.MaxOptions {
			o.grow()
			o.form.fit()
		}
	}
	line.OnSubmitted = func(text string) {
		if text == "" || i == len(o.lines)-1 {
			o.form.Action.OnTapped()
			return
		}
		o.form.Canvas.Focus(o.lines[i+1])
	}
	right.OnChanged = func(on bool) {
		o.remark.Set("", false)
		for _, other := range o.right {
			if on && other != right && !o.form.spec.Several {
				other.SetChecked(false)
			}
		}
	}
}

// fill copies the non-empty options into the spec and reports whether they are valid.
func (o *options) fill() bool {
	spec := &o.form.spec
	spec.Options, spec.Answer = nil, nil
	refuse := func(why string, i int) bool {
		o.remark.Set(kit.Tr(why), true)
		focusInvalid(o.form.Sheet, o.lines[i], o.remark)
		return false
	}
	empty := -1
	for i, line := range o.lines {
		switch text := strings.TrimSpace(line.Text); {
		case text == "":
			if empty < 0 {
				empty = i
			}
		case len(text) > chat.MaxOptionText:
			return refuse(phrase.MeetTooLong, i)
		case slices.Contains(spec.Options, text):
			return refuse(phrase.MeetTwice, i)
		default:
			spec.Options = append(spec.Options, text)
			if o.quiz && o.right[i].Checked {
				spec.Answer = append(spec.Answer, len(spec.Options))
			}
		}
	}
	tooManyAnswers := len(spec.Answer) > 1 && !spec.Several
	switch {
	case len(spec.Options) < 2:
		return refuse(phrase.MeetTwoOptions, empty)
	case o.quiz && (len(spec.Answer) == 0 || tooManyAnswers):
		return refuse(phrase.MeetTickRight, 0)
	}
	return true
}
