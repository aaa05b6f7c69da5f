package api_test

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"tertulia/api"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var guestCalls = strings.Fields(`
	AddFile CancelFile Cards Changes Compare ConfirmRead Confirmations Events Export FetchFile Finals History Info
	JoinUser LeaveUser Members Messages Minutes Page Pins Portrait ReadFile Readers Room Rooms Search SendMessage
	SendMessages SetPortrait Since Status View`)

func TestAGuestIsRefusedEveryOtherRequestBeforeItIsRead(t *testing.T) {
	handler := api.NewHandler(nil, slog.New(slog.DiscardHandler))
	refused := func(path string) bool {
		r := httptest.NewRequestWithContext(chat.WithGuest(t.Context(), &chat.Guest{}), http.MethodPost, path, strings.NewReader("{"))
		r.Header.Set("Content-Type", "application/json")
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, r)
		return w.Code == http.StatusForbidden
	}
	services := pb.File_tertulia_v1_tertulia_proto.Services()
	for s := range services.Len() {
		service := services.Get(s)
		for i := range service.Methods().Len() {
			call := string(service.Methods().Get(i).Name())
			if got := refused("/" + string(service.FullName()) + "/" + call); got == slices.Contains(guestCalls, call) {
				t.Errorf("%s is refused: %t", call, got)
			}
		}
	}
	if !refused("/v1/rooms/lobby/messages") {
		t.Error("the plain form is open to guests")
	}
}
