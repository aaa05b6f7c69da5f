package ui

import (
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/node/invite"
)

// inviteScheme begins a link that asks to join a room.
const inviteScheme = weblink.InviteScheme

// isInvite says that a link asks to join a room.
func isInvite(link string) bool {
	return len(link) >= len(inviteScheme) && strings.EqualFold(link[:len(inviteScheme)], inviteScheme)
}

// nameInvites has invites in a text read "Invite to “Garden”", and returns the text that
// is shown then. They keep their address.
func nameInvites(text string, passages []passage) string {
	var b strings.Builder
	done, shift := 0, 0 // of text, what is in b; how much further later words stand
	for i := range passages {
		p := &passages[i]
		p.at += shift
		p.item.at += shift
		for j := range p.spans {
			s := &p.spans[j]
			from := s.at
			s.at += shift
			name := ""
			if s.manner == mannerLink && isInvite(s.link) {
				name = inviteName(s.link)
			}
			if name == "" {
				continue
			}
			b.WriteString(text[done:from] + name)
			done = from + len(s.text)
			p.text = p.text[:s.at-p.at] + name + p.text[s.at-p.at+len(s.text):]
			shift += len(name) - len(s.text)
			s.text = name
		}
	}
	return b.String() + text[done:]
}

// inviteName is what an invite is for, "" where it is none.
func inviteName(link string) string {
	l, err := invite.Parse(link, time.Time{})
	if err != nil && chat.CodeOf(err) != chat.CodeExpired || l.Name == "" {
		return ""
	}
	name := []rune(visibleLine(l.Name))
	return tr(textInviteTo, args{"Room": string(name[:min(len(name), chat.MaxNameRunes)])})
}
