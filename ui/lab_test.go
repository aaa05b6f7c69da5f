package ui

import (
	"context"
	"errors"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

func TestTheSettingsOpenTheLabAndShowAFailure(t *testing.T) {
	results := make(chan error, 2)
	results <- errors.New("no browser")
	results <- nil
	s := newStageWith(t, fakenode.New(), Config{Settings: DefaultSettings(), OpenLab: func(context.Context) error { return <-results }})
	s.Until("the first screen", s.win.onboarding.Root.Visible)
	s.win.onboarding.OnSettings()
	s.Button(phrase.LabOpen).OnTapped()
	s.Until("the failure", func() bool { return s.Reads(phrase.LabFailed) && s.Reads("no browser") })
	s.Button(phrase.LabOpen).OnTapped()
	s.Until("the second attempt", func() bool { return len(results) == 0 && !s.Reads(phrase.LabFailed) })
}
