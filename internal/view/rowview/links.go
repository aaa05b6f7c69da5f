package rowview

import (
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/node/invite"
)

// InviteScheme is the prefix of invite links.
const InviteScheme = weblink.InviteScheme

// IsInvite reports whether link is an invite link.
func IsInvite(link string) bool {
	return len(link) >= len(InviteScheme) && strings.EqualFold(link[:len(InviteScheme)], InviteScheme)
}

// NameInvites replaces each invite link in passages with a label such as "Invite to “Garden”", and returns
// the resulting text. The spans keep their link targets.
func NameInvites(lang locale.Language, text string, passages []markup.Passage) string {
	var b strings.Builder
	done, shift := 0, 0 // bytes of text copied to b; bytes by which the replacements have moved later passages
	for i := range passages {
		p := &passages[i]
		p.At += shift
		p.Item.At += shift
		for j := range p.Spans {
			s := &p.Spans[j]
			from := s.At
			s.At += shift
			name := ""
			if s.Manner == markup.MannerLink && IsInvite(s.Link) {
				name = InviteName(lang, s.Link)
			}
			if name == "" {
				continue
			}
			b.WriteString(text[done:from] + name)
			done = from + len(s.Text)
			p.Text = p.Text[:s.At-p.At] + name + p.Text[s.At-p.At+len(s.Text):]
			shift += len(name) - len(s.Text)
			s.Text = name
		}
	}
	return b.String() + text[done:]
}

// InviteName returns the label for an invite link, or "" if link is not a valid invite.
func InviteName(lang locale.Language, link string) string {
	i := inviteOf(link)
	if i.Link == "" {
		return ""
	}
	return lang.Tr(phrase.InviteTo, locale.Args{"Room": i.Name})
}

// Invite is an invite link with the id and name of its room. The zero value means no invite.
type Invite struct{ Link, Room, Name string }

func inviteOf(link string) Invite {
	l, err := invite.Parse(link, time.Time{})
	if err != nil && chat.CodeOf(err) != chat.CodeExpired || l.Name == "" {
		return Invite{}
	}
	name := []rune(markup.VisibleLine(l.Name))
	return Invite{link, l.Room.String(), string(name[:min(len(name), chat.MaxNameRunes)])}
}

// FirstInvite returns the first invite in the passages of r that is not inside a spoiler, and that the reader has not followed.
func (r *Row) FirstInvite(passages []markup.Passage) Invite {
	for _, p := range passages {
		for _, s := range p.Spans {
			if !IsInvite(s.Link) || s.Emphasis&markup.Spoiler != 0 {
				continue
			}
			if i := inviteOf(s.Link); i.Link != "" && i.Room != r.Successor {
				return i
			}
		}
	}
	return Invite{}
}
