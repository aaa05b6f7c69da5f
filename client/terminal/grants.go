package terminal

import (
	"fmt"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/locale/zone"
)

// GrantLine is an attach link or a token as JSON.
type GrantLine struct {
	ID       string `json:"id"`
	Username string `json:"username"`
	Room     string `json:"room,omitempty"` // set for a webhook
	Owner    bool   `json:"owner"`
	Expires  string `json:"expires,omitempty"` // absent: never
	Used     string `json:"used,omitempty"`    // approximate time of last use; absent if unused
	Link     string `json:"link,omitempty"`    // set only on creation
}

// GrantLines returns grants as JSON values.
func GrantLines(all []chat.Grant) []GrantLine {
	lines := make([]GrantLine, len(all))
	for i, g := range all {
		lines[i] = GrantLine{
			ID:       g.ID,
			Username: g.Username,
			Room:     g.Room,
			Owner:    g.Owner,
			Expires:  timeOrNone(g.Expires),
			Used:     timeOrNone(g.Used),
		}
	}
	return lines
}

// GrantWords describes a grant.
func GrantWords(g chat.Grant) string {
	used, what := "not used yet", ""
	if !g.Used.IsZero() {
		used = "used on " + zone.Local(g.Used).Format(minuteLayout)
	}
	if g.Owner {
		what = ", with owner rights"
	}
	if g.Room != "" {
		what = " in " + Escape(g.Room)
	}
	return fmt.Sprintf("%s  for %s%s, %s, %s", g.ID, Escape(g.Username), what, used, endWords(g.Expires))
}

const minuteLayout = "2 January 2006 at 15:04"

// endWords formats the expiry of a grant or invite. The zero time means never.
func endWords(t time.Time) string {
	if t.IsZero() {
		return "never expires"
	}
	return "expires on " + zone.Local(t).Format(minuteLayout)
}

// timeOrNone returns a time for JSON, and "" for the zero time.
func timeOrNone(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return jsonline.Time(t)
}
