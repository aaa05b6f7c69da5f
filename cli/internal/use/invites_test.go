package use

import (
	"context"
	"strings"
	"testing"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client/terminal"
)

func TestInviteLifetimeParsesDurationsDaysAndWeeks(t *testing.T) {
	for text, want := range map[string]time.Duration{"90s": 90 * time.Second, "36h": 36 * time.Hour, "7d": chat.InviteLife, "1w": chat.InviteLife, "7 Days": chat.InviteLife, "never": chat.NeverExpires, "0": chat.NeverExpires, "0d": chat.NeverExpires} {
		var l lifetime
		if err := l.Set(text); err != nil || time.Duration(l) != want {
			t.Errorf("%s: %s, %v", text, time.Duration(l), err)
		}
		again := l
		if err := again.Set(l.String()); err != nil || again != l {
			t.Errorf("%s is shown as %s, which is read as %s, %v", text, &l, time.Duration(again), err)
		}
	}
	for _, text := range []string{"", "d", "-1h", "-1d", "1ns", "week", "99999999d", "9999y"} {
		if err := new(lifetime).Set(text); err == nil {
			t.Errorf("%q is a time", text)
		}
	}
}

func TestInviteWordsShowsCreatorUsesAndExpiry(t *testing.T) {
	ends := time.Date(2026, 5, 1, 12, 0, 0, 0, time.Local)
	for want, i := range map[string]chat.Invite{
		"ab12  by n\\x1b, not used yet, never expires":                   {ID: "ab12", By: "n\x1b"},
		"ab12  by n1, used once, expires on 1 May 2026 at 12:00":         {ID: "ab12", By: "n1", Used: 1, Expires: ends},
		"ab12  by n1, used 1 of 5 times, expires on 1 May 2026 at 12:00": {ID: "ab12", By: "n1", Used: 1, Uses: 5, Expires: ends},
		"ab12  by n1, used 12 times, never expires":                      {ID: "ab12", By: "n1", Used: 12},
	} {
		if got := terminal.InviteWords(i); got != want {
			t.Errorf("told %q, want %q", got, want)
		}
	}
}

func TestInviteAttachLinkAndWebhookCommandsPrintExpiry(t *testing.T) {
	for args, want := range map[string]string{
		"invite --expires 6m": "The invite expires in 6 minutes, on ", "invite --expires 0": "The invite is valid until it is revoked.",
		"attach-link --expires 36h": "The link expires in 1 day 12 hours, on ", "webhook --expires 1w": "The address expires in 7 days, on ",
	} {
		if _, out, told := commands.Ask(t, granting{apitest.New()}, strings.Fields(args)...); !strings.HasPrefix(told, want) || strings.Count(out, "\n") != 1 {
			t.Errorf("%s prints %q, and tells %q", args, out, told)
		}
	}
}

// granting is a node whose grants end as they are asked to.
type granting struct{ *apitest.Node }

func (granting) Grant(_ context.Context, o chat.GrantOptions) (chat.Grant, string, error) {
	return chat.Grant{Expires: apitest.Start.Add(o.Expires)}, "secret", nil
}

func TestInviteNamesItsRoomIfThatWasImplied(t *testing.T) {
	n := apitest.New()
	n.AddRoom("board", chat.Joined)
	const remark = `This invite is for the room "lobby".`
	if _, _, errs := commands.Ask(t, n, "invite"); !strings.Contains(errs, remark) {
		t.Errorf("without a room, it says %q", errs)
	}
	if _, _, errs := commands.Ask(t, n, "invite", "lobby"); strings.Contains(errs, remark) {
		t.Errorf("with a room, it says %q", errs)
	}
}
