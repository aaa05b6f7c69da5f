package api_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/chat"
)

// placed is a node whose rooms are pinned, archived and marked as unread.
type placed struct{ *apitest.Node }

func (n placed) Room(ctx context.Context, ref string) (chat.Room, error) {
	r, err := n.Node.Room(ctx, ref)
	r.Settings = chat.RoomSettings{Pinned: true, Archived: true, MarkedUnread: true, KeepDays: 7, MutedUntil: 5}
	return r, err
}

func TestSetRoomSettingsKeepsOmittedPinArchiveUnreadAndMuteFields(t *testing.T) {
	for given, want := range map[string]chat.RoomSettings{
		`{"hideRead":true}`:  {HideRead: true, Pinned: true, Archived: true, MarkedUnread: true, MutedUntil: 5},
		`{"archived":false}`: {Pinned: true, MarkedUnread: true, MutedUntil: 5},
		`{"pinned":false,"archived":false,"markedUnread":false,"mutedUntilUnixMs":0}`: {},
	} {
		n := placed{apitest.New()}
		w, r := httptest.NewRecorder(), httptest.NewRequest("POST", "http://localhost/tertulia.v1.ChatService/SetRoomSettings", strings.NewReader(`{"room":"lobby","settings":`+given+`}`))
		r.Header.Set("Content-Type", "application/json")
		api.NewHandler(n, slog.New(slog.DiscardHandler)).ServeHTTP(w, r)
		if !slices.Contains(n.Calls(), fmt.Sprintf("settings lobby %+v", want)) {
			t.Errorf("%s leads to %q, and the answer %s", given, n.Calls(), w.Body)
		}
	}
}
