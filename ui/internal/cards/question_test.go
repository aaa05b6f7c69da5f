package cards

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/sheetstest"
)

func TestCloseVoteConfirmationUpdatesWhenCardChanges(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	d := New(s.Host, s.Node, &s.Shown, s.Session.Send)
	asking := func(question string) *cardview.View {
		return &cardview.View{ID: "c", Actions: []cardview.Action{{Label: "Close the vote", Do: chat.DoClose, Sure: question}}}
	}
	v := asking("Everybody is here.")
	d.do(v, &v.Actions[0])
	s.Shown.Cards.ByID = map[string]*cardview.View{"c": asking("Away: Kim.")}
	if d.Update(); !s.Reads("Away: Kim.") || s.Reads("Everybody is here.") {
		t.Errorf("the sheet says %q", s.Words())
	}
}
