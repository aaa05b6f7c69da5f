package phones

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/parttest"
	"tertulia/ordering"
)

func loadService(t *testing.T, g *parttest.Fixture, cfg Config) *Service {
	t.Helper()
	rename := func(ctx context.Context, name string) error { return g.People.ChooseName(ctx, name, time.Now()) }
	return parttest.Must(Load(t.Context(), g.Host, g.People, g.Rooms, cfg, rename))(t)
}

func TestOnlyTertuliaInstallersInFolderAreOffered(t *testing.T) {
	g := parttest.New(t)
	a, folder := loadService(t, g, Config{}), t.TempDir()
	offered := []string{"Tertulia-0.3.0-windows-amd64-setup.exe", "tertulia-0.3.0-linux-amd64.tar.gz", "tertulia_0.3.0_amd64.deb"}
	for _, name := range append([]string{"taxes.exe", "tertulia-export.zip", "tertulia.key"}, offered...) {
		parttest.Check(t, os.WriteFile(filepath.Join(folder, name), []byte("x"), 0o600))
	}
	parttest.Check(t, os.Mkdir(filepath.Join(folder, "tertulia.dmg"), 0o700))
	_ = os.Symlink("taxes.exe", filepath.Join(folder, "tertulia.exe")) // where the system has links
	if names := parttest.Must(a.OfferInstallers(t.Context(), folder))(t); !slices.Equal(names, offered) {
		t.Errorf("it offers %q", names)
	}
	parttest.WantCode(t, parttest.ErrorOf(a.OfferInstallers(t.Context(), t.TempDir())), chat.CodeNotFound)
	parttest.WantCode(t, parttest.ErrorOf(a.OfferInstallers(t.Context(), filepath.Join(folder, "none"))), chat.CodeInvalid)
	parttest.WantCode(t, parttest.ErrorOf(a.OfferInstallers(chat.WithGuest(context.Background(), &chat.Guest{Grant: chat.Grant{Owner: true}}), "")), chat.CodeForbidden)
	a = loadService(t, g, Config{})
	if got := a.Installers(); len(got) != 3 || got[2] != (chat.Installer{Name: offered[2], Path: filepath.Join(folder, offered[2]), Size: 1}) {
		t.Errorf("after a start it offers %+v", got)
	}
	if parttest.Must(a.OfferInstallers(t.Context(), ""))(t); len(a.Installers()) > 0 {
		t.Error("the offer does not end")
	}
}

func TestOnlyTheInterfacesThatAddressesNeedAreBound(t *testing.T) {
	g := parttest.New(t)
	local, remote := &address{Local: true}, &address{}
	for i, c := range []struct {
		listen    string
		addresses []*address
		want      []string
	}{
		{":8080", nil, nil},
		{":8080", []*address{local}, []string{"127.0.0.1:8080"}},
		{"0.0.0.0:8080", []*address{local, remote}, []string{":8080"}},
		{"localhost:8080", []*address{local, remote}, []string{"127.0.0.1:8080"}},
		{"192.0.2.7:8080", []*address{local, remote}, []string{"192.0.2.7:8080", "127.0.0.1:8080"}},
	} {
		if got := loadService(t, g, Config{Listen: c.listen}).addressBook.endpoint.toBind(c.addresses); !slices.Equal(got, c.want) {
			t.Errorf("case %d binds %q, want %q", i, got, c.want)
		}
	}
}

func TestAnAddressIsReusedAfterARestartUntilItIsRevoked(t *testing.T) {
	g := parttest.New(t)
	g.CreateRoom(ordering.Genesis{Name: "lobby"})
	open := func() (*Service, chat.PhoneAddress) {
		s := loadService(t, g, Config{Listen: "localhost:0"})
		defer s.Listener.stop()
		return s, parttest.Must(s.Open(t.Context(), chat.PhoneOptions{Room: "lobby"}))(t)
	}
	_, first := open()
	s, again := open()
	if again.URL != first.URL {
		t.Errorf("the address is %s, and was %s", again.URL, first.URL)
	}
	parttest.Check(t, s.Revoke(t.Context(), first.ID))
	if _, next := open(); next.URL == first.URL {
		t.Error("the revoked address is back")
	}
}

func TestTheKeysOfPhoneUsersAreErasedEvenIfLeavingHasAlreadyFinished(t *testing.T) {
	g := parttest.New(t)
	g.CreateRoom(ordering.Genesis{Name: "lobby"})
	s, r := loadService(t, g, Config{}), parttest.Must(g.Rooms.Find(t.Context(), "lobby"))(t)
	setting := host.PhoneKeySetting(r.ID, ordering.PersonKey{1})
	parttest.Check(t, g.Host.Store.Put(t.Context(), setting, []byte("seed")))
	stored := func() bool {
		s.eraseKeys(t.Context(), map[ordering.RoomID]bool{})
		return len(parttest.Must(g.Host.Store.Get(t.Context(), setting))(t)) > 0
	}
	if !stored() {
		t.Fatal("a member has erased the key")
	}
	if parttest.Check(t, r.Resign(t.Context())); stored() {
		t.Error("the key is still stored")
	}
}
