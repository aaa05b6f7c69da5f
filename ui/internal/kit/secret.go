package kit

import "fyne.io/fyne/v2"

// SecretField asks for a passphrase.
type SecretField struct {
	Root   fyne.CanvasObject
	Entry  *Entry
	Remark *Remark
}

// NewSecretField makes a field in which Enter calls next.
func NewSecretField(label string, next func()) *SecretField {
	f := &SecretField{Entry: NewEntry(""), Remark: NewRemark()}
	f.Entry.Password = true
	f.Entry.OnChanged = func(string) { f.Remark.Set("", false) }
	f.Entry.OnSubmitted = func(string) { next() }
	f.Root = FormField(label, f.Entry, nil, f.Remark)
	return f
}

// Focus puts the cursor into the field.
func (f *SecretField) Focus() { Focus(f.Entry) }

// Refuse shows an error, then clears and focuses the field for another attempt.
func (f *SecretField) Refuse(words string) {
	f.Entry.SetText("")
	f.Remark.Set(words, true)
	f.Focus()
}
