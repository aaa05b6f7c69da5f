package kit

import (
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/ui/internal/textedit"
	"tertulia/ui/internal/typeset"
)

// TypedRune implements fyne.Focusable. It also receives characters from dead keys and input methods.
func (a *Area) TypedRune(r rune) {
	from, to := a.Selection()
	a.write(from, to, string(r), textedit.Typed)
	if r == ' ' || r == '\n' {
		a.swapEmoticon(string(r))
	}
}

// TypedKey implements fyne.Focusable.
func (a *Area) TypedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyBackspace && a.swapBack() || a.CorrectionKey(e) {
		return
	}
	a.press(e.Name, a.Modifiers()&Shift != 0, a.buffer.Previous, a.buffer.Next)
}

// press handles a movement or deletion key. back and forth return the offset one step away. If extend is set,
// movement extends the selection.
func (a *Area) press(key fyne.KeyName, extend bool, back, forth func(at int) int) {
	d, caret := a.lines(), a.buffer.Caret()
	line, x := a.caret()
	from, to := a.Selection()
	start, end := d.Ends(line)
	switch key {
	case fyne.KeyReturn, fyne.KeyEnter:
		a.TypedRune('\n')
	case fyne.KeyBackspace, fyne.KeyDelete:
		if from == to && key == fyne.KeyBackspace {
			from = back(caret)
		} else if from == to {
			to = forth(caret)
		}
		a.write(from, to, "", textedit.Erased)
	case fyne.KeyLeft, fyne.KeyRight:
		if from == to || extend {
			from, to = back(caret), forth(caret)
		}
		if (key == fyne.KeyLeft) == d.Lines[line].Right {
			a.step(typeset.Caret{At: to, Behind: true}, extend)
		} else {
			a.step(typeset.Caret{At: from}, extend)
		}
	case fyne.KeyUp, fyne.KeyDown:
		if a.column >= 0 {
			x = a.column
		}
		a.step(a.hit(line+map[fyne.KeyName]int{fyne.KeyUp: -1, fyne.KeyDown: 1}[key], x), extend)
		a.column = x
	case fyne.KeyHome:
		a.step(start, extend)
	case fyne.KeyEnd:
		a.step(end, extend)
	}
}

// step moves the caret, extending the selection if extend is set and clearing it otherwise.
func (a *Area) step(c typeset.Caret, extend bool) {
	if extend {
		a.moveTo(a.buffer.Anchor(), c)
	} else {
		a.moveTo(c.At, c)
	}
}

// hit returns the caret position at x in a line. A line out of range gives the start or end of the text.
func (a *Area) hit(line int, x float32) typeset.Caret {
	switch d := a.lines(); {
	case line < 0:
		return typeset.Caret{}
	case line >= len(d.Lines):
		return typeset.Caret{At: len(a.Text), Behind: true}
	default:
		return d.Hit(line, x)
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (a *Area) TypedShortcut(s fyne.Shortcut) {
	switch s := s.(type) {
	case *fyne.ShortcutSelectAll:
		a.Select(0, len(a.Text))
	case *fyne.ShortcutCopy:
		a.copyTo(s.Clipboard)
	case *fyne.ShortcutCut:
		a.copyTo(s.Clipboard)
		a.Insert("")
	case *fyne.ShortcutPaste:
		if text := s.Clipboard.Content(); text != "" {
			a.Insert(text)
		}
	case *fyne.ShortcutUndo:
		a.undoOrRedo(a.buffer.Undo)
	case *fyne.ShortcutRedo:
		a.undoOrRedo(a.buffer.Redo)
	case *desktop.CustomShortcut:
		a.pressWith(s.KeyName, s.Modifier&^Shift, s.Modifier&Shift != 0)
	}
}

func (a *Area) copyTo(c fyne.Clipboard) {
	if text := a.SelectedText(); text != "" {
		c.SetContent(text)
	}
}

func (a *Area) undoOrRedo(step func()) {
	if !a.disabled {
		step()
		a.edited(true)
	}
}

// pressWith handles a key with a modifier other than Shift.
func (a *Area) pressWith(key fyne.KeyName, modifier fyne.KeyModifier, shift bool) {
	byWord, sideways := Ctrl, key == fyne.KeyLeft || key == fyne.KeyRight
	if runtime.GOOS == "darwin" {
		byWord = Alt
	}
	deletes := key == fyne.KeyBackspace || key == fyne.KeyDelete
	switch {
	case modifier == byWord && (sideways || deletes):
		a.press(key, shift, a.buffer.PreviousWord, a.buffer.NextWord)
	case modifier != Ctrl:
	case sideways: // Command+Left and Command+Right on macOS
		line, _ := a.caret()
		start, end := a.lines().Ends(line)
		a.press(key, shift, func(int) int { return start.At }, func(int) int { return end.At })
	case key == fyne.KeyHome:
		a.step(typeset.Caret{}, shift)
	case key == fyne.KeyEnd:
		a.step(typeset.Caret{At: len(a.Text), Behind: true}, shift)
	case key == fyne.KeyZ && shift:
		a.undoOrRedo(a.buffer.Redo)
	}
}
