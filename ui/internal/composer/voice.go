package composer

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/voice"
)

// AddRecorder replaces the send button with a microphone while there is nothing to send. While the room has a
// recording, the text is its caption. Call AddRecorder after setting the callbacks of the editor and its field.
func (e *Editor) AddRecorder(r *voice.Recorder) {
	e.Field.record = func() {
		if r.Finish() {
			return
		}
		if !r.Active() && !e.Field.Disabled() && !e.Reply.To.Edits {
			r.Start()
			e.Win.Canvas().Focus(e.Field)
		}
	}
	record := kit.NewIconButton(kit.Tr(phrase.VoiceRecord), voice.MicrophoneIcon, e.Field.record)
	record.Importance = widget.HighImportance
	e.Buttons.Add(record)
	e.Root.Objects = slices.Insert(e.Root.Objects, 1, fyne.CanvasObject(r.Bar.Root))
	chooseButton := func() {
		empty := e.Field.Text == "" && !r.Active() && !e.Reply.To.Edits
		if record.Visible() != empty || e.Submit.Visible() == empty {
			kit.SetVisible(record, empty)
			kit.SetVisible(e.Submit, !empty)
			e.Buttons.Refresh()
		}
	}
	chooseButton()
	changed, escape := e.OnChange, e.Field.OnEscape
	e.OnChange = func() {
		chooseButton()
		changed()
	}
	r.OnChange = func() {
		chooseButton()
		e.OnResize()
	}
	e.Field.OnEscape = func() {
		if !r.Finish() {
			escape()
		}
	}
	e.Field.sendRecording = func() bool { return !e.Reply.To.Edits && r.Send() }
}

// ToggleRecording starts a recording, or stops the one in progress. It leaves a finished recording alone.
func (e *Editor) ToggleRecording() {
	if e.Field.record != nil {
		e.Field.record()
	}
}
