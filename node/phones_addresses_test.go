package node

import (
	"crypto/sha256"
	"encoding/base32"
	"io"
	"net"
	"regexp"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/phones"
)

func TestPhoneAddressAndItsUsersSurviveRestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		address := a.openPhones()
		sum := sha256.Sum256(a.PageKey().PublicKey().Bytes())
		key := strings.ToLower(base32.StdEncoding.EncodeToString(sum[:10]))
		if !regexp.MustCompile(`^http://127\.0\.0\.1:[23]\d{4}/#`+key+`[a-z2-7]{16}$`).MatchString(address.URL) || address.Expires.IsZero() {
			t.Errorf("the address is %+v", address)
		}
		a.visit(passOf(address, 1, "Kim"))
		a.visit(passOf(address, 2, "Lea"))
		a.stop()
		a = a.again()
		again := a.openPhones()
		if again.URL != address.URL || len(again.People) != 2 || again.People[0].Name != "Kim" || again.People[1].Online || !listens(t, again) {
			t.Errorf("after a start it is %+v", again)
		}
	})
}

func TestPhonePortIsOpenOnlyWhileAJoinAddressIsValid(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		address := a.openPhones()
		page := must(socketsOf(t).DialContext(t.Context(), "tcp", portOf(address)))(t)
		defer page.Close()
		accepted := must(a.PageListener().Accept())(t)
		kim := a.visit(passOf(address, 1, "Kim"))
		noError(t, a.RevokePhones(t.Context(), address.ID))
		kim.ends(chat.CodeExpired)
		if listens(t, address) || a.opens(address) {
			t.Error("a revoked address is still open")
		}
		_, _ = accepted.Write([]byte("over"))
		noError(t, page.SetDeadline(time.Now().Add(patience)))
		must(io.ReadAll(page))(t) // the node closes it
		wantCode(t, a.RevokePhones(t.Context(), address.ID), chat.CodeNotFound)

		brief := must(a.OpenPhones(t.Context(), chat.PhoneOptions{Room: lobby, Expires: time.Millisecond}))(t)
		a.until("the address has expired", func() bool { return !listens(t, brief) })
		if portOf(brief) != portOf(address) || a.opens(brief) || len(must(a.PhoneAddresses(t.Context()))(t)) > 0 {
			t.Errorf("%+v has not expired, or has another port", brief)
		}
		address = a.openPhones()
		noError(t, a.LeaveRoom(t.Context(), lobby))
		a.until("the address has ended with the room", func() bool { return !listens(t, address) })
		a.until("only the port is kept", func() bool { return len(must(a.host.Store.Settings(t.Context(), "phones/"))(t)) == 1 })
		noError(t, a.PageListener().Close())
		if _, err := a.PageListener().Accept(); err == nil {
			t.Error("a closed listener accepts")
		}
	})
}

func TestOccupiedPortIsReplacedOnlyAfterItsAddressesAreRevoked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		address := a.openPhones()
		a.stop()
		other := must(socketsOf(t).Listen(portOf(address)))(t)
		defer other.Close()
		a = a.again()
		_, err := a.OpenPhones(t.Context(), chat.PhoneOptions{Room: lobby})
		wantCode(t, err, chat.CodeUnreachable)
		noError(t, a.RevokePhones(t.Context(), address.ID))
		if next := a.openPhones(); portOf(next) == portOf(address) || !listens(t, next) {
			t.Errorf("the next address is %s", next.URL)
		}
	})
}

func TestOpenPhonesRejectsInvalidOptionsAndTooManyAddresses(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		notes := must(a.OpenDirect(t.Context(), "", "", ""))(t)
		for o, code := range map[chat.PhoneOptions]chat.Code{
			{}: chat.CodeInvalid, {Room: lobby, Mine: true}: chat.CodeInvalid, {Room: lobby, Local: true}: chat.CodeInvalid,
			{Room: "other"}: chat.CodeNotFound, {Room: notes.ID}: chat.CodeForbidden,
		} {
			wantCode(t, second(a.OpenPhones(t.Context(), o)), code)
		}
		wantCode(t, second(a.PhoneAddresses(a.allPhones())), chat.CodeForbidden)
		for range phones.MaxAddresses {
			must(a.OpenPhones(t.Context(), chat.PhoneOptions{Room: lobby, Expires: time.Hour}))(t)
		}
		wantCode(t, second(a.OpenPhones(t.Context(), chat.PhoneOptions{Mine: true})), chat.CodeBusy)
		for _, web := range []WebConfig{{Listen: "8080"}, {Listen: ":70000"}, {URL: "chat.example.org"}} {
			cfg := loopback(t, "Bea")
			cfg.Web = web
			wantCode(t, second(Open(cfg)), chat.CodeInvalid)
		}
	})
}

func TestLocalAddressAdmitsOneNewBrowserPerOpenCall(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		open := func() chat.PhoneAddress {
			return must(a.OpenPhones(t.Context(), chat.PhoneOptions{Mine: true, Local: true}))(t)
		}
		address := open()
		local := func(who int, name string) chat.Pass {
			p := passOf(address, who, name)
			p.Local = true
			return p
		}
		if ip := a.PageListener().Addr().(*net.TCPAddr).IP; !ip.IsLoopback() || len(secretOf(address)) != 26 || !address.Expires.IsZero() || a.opens(address) {
			t.Errorf("%+v is served on %s", address, ip)
		}
		a.refuses(passOf(address, 1, "Ana"), chat.CodeExpired)
		a.refuses(local(1, ""), chat.CodeInvalid)
		if in := a.visit(local(1, "Ana")); in.Guest != nil || !in.Mine || in.Name != "Ana" || must(a.View(t.Context()))(t).Username != "Ana" {
			t.Errorf("the visit is %+v", in.Visit)
		}
		a.refuses(local(2, ""), chat.CodeExpired)
		if open().URL != address.URL {
			t.Error("the address is another one")
		}
		a.visit(local(1, "Eve"))
		a.refuses(local(2, ""), chat.CodeExpired)
		a.stop()
		a = a.again()
		if in := a.visit(local(1, "")); in.Name != "Ana" {
			t.Errorf("the person is %q", in.Name)
		}
	})
}

func TestKeepPhonesRemovesExpiryFromJoinAddressesExceptProjectors(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := hosts(t, "Ana")[0]
		first := a.openPhones()
		newest := must(a.OpenPhones(t.Context(), chat.PhoneOptions{Room: lobby, Expires: time.Hour}))(t)
		wall := must(a.OpenPhones(t.Context(), chat.PhoneOptions{Room: lobby, Projector: true}))(t)
		wantCode(t, second(a.KeepPhones(a.visit(passOf(first, 1, "Kim")).ctx, lobby)), chat.CodeForbidden)
		if kept := must(a.KeepPhones(t.Context(), lobby))(t); kept.ID != newest.ID || !kept.Expires.IsZero() {
			t.Errorf("%+v is kept", kept)
		}
		a.stop()
		for _, address := range must(a.again().PhoneAddresses(t.Context()))(t) {
			if address.Expires.IsZero() == (address.ID == wall.ID) {
				t.Errorf("after a restart, %+v", address)
			}
		}
	})
}
