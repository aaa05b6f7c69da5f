package minutes

import "tertulia/chat"

// Blocks returns the minutes as they are printed, for a screen that lays them out itself. It omits the lines for
// handwritten signatures.
func (m *Minutes) Blocks() (list []chat.MinutesBlock) {
	if caution := m.caution(); caution != "" {
		list = append(list, chat.MinutesBlock{Shape: string(warning), Text: caution})
	}
	for _, p := range m.document() {
		if m.version() >= 3 && (p.name == "proof" || p.name == "keys") { // meetingStyle hides them in print
			continue
		}
		for _, b := range p.blocks {
			text := b.shown()
			if b.formatted {
				text = formattedText(text)
			}
			if b.shape != autograph {
				list = append(list, chat.MinutesBlock{
					Shape: string(b.shape),
					Label: notes(b.lead, oneLine(b.label)),
					Text:  text,
					Note:  oneLine(b.note),
				})
			}
		}
	}
	return list
}
