package access_test

import (
	"errors"
	"net"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/access"
	. "tertulia/node/internal/parttest"
)

func TestGrantSurvivesRestartAndRevocationEndsItsSessions(t *testing.T) {
	store := New(t).Host.Store
	var before, after access.Grants
	Check(t, before.LoadGrants(t.Context(), store))
	granted, secret, err := before.AddGrant(t.Context(), chat.GrantOptions{Kind: chat.GrantClient, Username: "Bob"})
	Check(t, errors.Join(err, after.LoadGrants(t.Context(), store)))
	if _, _, err := after.UseGrant(t.Context(), chat.GrantHook, secret); err == nil {
		t.Error("a link passes for a token")
	}
	_, ended, err := after.UseGrant(t.Context(), chat.GrantClient, secret)
	Check(t, errors.Join(err, after.RevokeGrant(t.Context(), granted.ID)))
	if _, _, err := after.UseGrant(t.Context(), chat.GrantClient, secret); err == nil || ended.Err() == nil {
		t.Error("a link that was revoked still works")
	}
}

func TestAConnectionBeyondTheLimitOfItsGrantIsClosed(t *testing.T) {
	guests := access.NewGuests()
	for i := range access.MaxGrantConns + 1 {
		c, _ := net.Pipe()
		guests.Serve(t.Context(), c, &chat.Guest{})
		if closed := c.SetDeadline(time.Time{}) != nil; closed != (i == access.MaxGrantConns) {
			t.Errorf("connection %d: closed is %v", i+1, closed)
		}
	}
}
