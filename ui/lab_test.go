package ui

import (
	"context"
	"errors"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

func TestSettingsButtonOpensLabAndReportsBrowserFailure(t *testing.T) {
	results := make(chan error, 2)
	results <- errors.New("no browser")
	results <- nil
	s := newStageWith(t, fakenode.New(), Config{Settings: DefaultSettings(), OpenLab: func(_ context.Context, language string) (string, error) { return "address?" + language, <-results }})
	s.Until("the first screen", s.win.onboarding.Root.Visible)
	s.win.onboarding.OnSettings()
	s.Button(phrase.Lab).OnTapped()
	s.Until("the failure", func() bool { return s.Reads(phrase.LabNoBrowser) && s.Reads("no browser") })
	if got := s.win.app.Clipboard().Content(); got != "address?en" {
		t.Errorf("the clipboard has %q", got)
	}
	s.Button(phrase.Lab).OnTapped()
	s.Until("the second attempt", func() bool { return len(results) == 0 && !s.Reads(phrase.LabNoBrowser) })
}
