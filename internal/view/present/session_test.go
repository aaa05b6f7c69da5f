package present

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
)

func TestTwoReadersOfOneNodeHaveTheirOwnLanguages(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 3)
	for lang, want := range map[locale.Language]string{locale.English: "November", locale.Portuguese: "novembro"} {
		shown := make(chan *Snapshot, 8)
		s := Open(n, nil, lang, func(f func()) { f() })
		s.Now = func() time.Time { return fakenode.Start.AddDate(0, 0, 7) }
		s.OnFailure = func(err error) { t.Error(err) }
		s.OnSnapshot = func(s *Snapshot) {
			select {
			case shown <- s:
			default:
			}
		}
		ctx, cancel := context.WithCancel(t.Context())
		var group sync.WaitGroup
		group.Go(func() { s.Run(ctx) })
		t.Cleanup(func() {
			cancel()
			group.Wait()
		})
		if day := (<-shown).Rows[0]; day.Kind != rowview.RowDay || !strings.Contains(day.Text, want) {
			t.Errorf("in %s the first row is %q", lang, day.Text)
		}
	}
}
