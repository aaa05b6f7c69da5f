package roomtext

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestPendingJoinTextGivesRemedyForEachNetworkBarrier(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitInviters}}
	for barrier, want := range map[chat.Barrier]string{
		chat.BarrierLocalLink:   phrase.RemedyAlsoThere,
		chat.BarrierSearchOff:   phrase.RemedyHere,
		chat.BarrierInviterOff:  phrase.RemedyInviter,
		chat.BarrierBlocked:     phrase.RemedyMoveHere,
		chat.BarrierRandomThere: phrase.RemedyWiFiThere,
		chat.BarrierRandomHere:  phrase.RemedyWiFiHere,
		chat.BarrierNotFound:    phrase.RemedyWait,
		chat.BarrierRouters:     phrase.RemedyNewInvite,
	} {
		view := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnOutOfReach, RoomID: "a", Barrier: barrier}}}
		if _, closed := RoomTexts(locale.English, &view, &room); !strings.Contains(closed, want) {
			t.Errorf("%s: %q", barrier, closed)
		}
	}
}

func TestInvitersBannerReportsUnreachableInvitee(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joined}
	view := chat.View{Internet: chat.InternetRandomPorts}
	if banner, _ := RoomTexts(locale.English, &view, &room); banner != "" {
		t.Errorf("without a guest: %q", banner)
	}
	view.Warnings = []chat.Warning{{Kind: chat.WarnGuestOutOfReach, Barrier: chat.BarrierRandomHere}}
	view.Warnings[0].Affects = []string{"b"}
	if banner, _ := RoomTexts(locale.English, &view, &room); banner != "" {
		t.Errorf("with another room's guest: %q", banner)
	}
	view.Warnings[0].Affects = []string{"a"}
	banner, _ := RoomTexts(locale.English, &view, &room)
	if !strings.HasPrefix(banner, phrase.ApartGuest+" "+phrase.BarrierRandomHere) {
		t.Errorf("with a guest: %q", banner)
	}
}

func TestOutOfReachTextPointsToInternetPromptNotSettings(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitInviters}}
	for _, barrier := range []chat.Barrier{chat.BarrierLocalLink, chat.BarrierSearchOff} {
		warning := chat.Warning{Kind: chat.WarnOutOfReach, RoomID: "a", Barrier: barrier}
		view := chat.View{SuggestInternet: true, Warnings: []chat.Warning{warning}}
		_, closed := RoomTexts(locale.English, &view, &room)
		if !strings.Contains(closed, phrase.RemedyAbove) || strings.Contains(closed, "settings") {
			t.Errorf("%s: %q", barrier, closed)
		}
	}
}

func TestKeeperIsNotAdvisedToUseAKeeper(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joined, KeptHere: true}
	for _, w := range []chat.Warning{{Kind: chat.WarnGuestOutOfReach}, {Kind: chat.WarnOutOfReach, Members: []string{"Rui"}}} {
		w.Barrier, w.Affects = chat.BarrierRouters, []string{"a"}
		banner, _ := RoomTexts(locale.English, &chat.View{Warnings: []chat.Warning{w}}, &room)
		if banner == "" || strings.Contains(banner, phrase.KeepGoing) {
			t.Errorf("%s: %q", w.Kind, banner)
		}
	}
}

func TestInviteOnAHotspotDoesNotExcludeHotspotsIfAKeeperAnswers(t *testing.T) {
	for _, viaKeeper := range []bool{false, true} {
		reach := chat.LinkReach{Scope: chat.ScopeSearch, Internet: chat.InternetRandomPorts, ViaKeeper: viaKeeper}
		if text := LinkReachText(locale.English, reach); strings.Contains(text, phrase.WorksNotOnHotspot) == viaKeeper {
			t.Errorf("with a keeper: %t; %q", viaKeeper, text)
		}
	}
}

func TestBannerAllowsThatTheMemberHasQuitAndAdvisesNoSecondKeeper(t *testing.T) {
	w := chat.Warning{Kind: chat.WarnOutOfReach, Members: []string{"Uli"}, Affects: []string{"a"}, HasKeeper: true}
	banner, _ := RoomTexts(locale.English, &chat.View{Warnings: []chat.Warning{w}}, &chat.Room{ID: "a", State: chat.Joined})
	if !strings.Contains(banner, phrase.ApartMayHaveQuit) || strings.Contains(banner, phrase.KeepGoing) {
		t.Error(banner)
	}
}

func TestGuestAndInviterAreToldThatAKeeperMayNeedANewInvite(t *testing.T) {
	for _, c := range []struct {
		warning chat.Warning
		want    bool
	}{
		{chat.Warning{Kind: chat.WarnOutOfReach, RoomID: "a"}, true},
		{chat.Warning{Kind: chat.WarnGuestOutOfReach}, true},
		{chat.Warning{Kind: chat.WarnGuestOutOfReach, HasKeeper: true}, true},
		{chat.Warning{Kind: chat.WarnOutOfReach, Members: []string{"Uli"}, HasKeeper: true}, false},
	} {
		c.warning.Barrier = chat.BarrierRandomHere
		if text := outOfReachText(locale.English, c.warning, false); strings.Contains(text, "approval") != c.want {
			t.Errorf("%+v: %s", c.warning, text)
		}
	}
}
