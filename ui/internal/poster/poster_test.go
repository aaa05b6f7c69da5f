package poster

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"rsc.io/qr"

	"tertulia/internal/locale"
)

const address = "http://192.168.1.7:23456/#k3vq7mzt2xw5hdna4rbe6yfu2cjs7pga"

func TestPosterPageContainsQRCodeAndEscapedRoomName(t *testing.T) {
	data, err := Page(locale.Portuguese, "<script>x</script>", address, false, time.Date(2027, 1, 2, 12, 0, 0, 0, time.UTC))
	if err != nil {
		t.Fatal(err)
	}
	page := string(data)
	for _, want := range []string{`lang="pt-BR"`, "&lt;script&gt;x", "Entre na conversa", "k3vq-7mzt-2xw5-hdna-", ">4rbe-6yfu-2cjs-7pga<", "janeiro de 2027"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	if strings.Contains(page, "<script") {
		t.Error("the name became markup")
	}
	code, _ := qr.Encode(address, qr.M)
	for y := range code.Size {
		for x := range code.Size {
			if strings.Contains(page, fmt.Sprintf("M%d %dh", x+quietZone, y+quietZone)) != code.Black(x, y) {
				t.Fatalf("the module at %d, %d is wrong", x, y)
			}
		}
	}
}

func TestPosterFileHasMode0600AndIsRemovedByRemoveAll(t *testing.T) {
	var f Files
	path, err := f.Save([]byte(address))
	if err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 && runtime.GOOS != "windows" {
		t.Errorf("the file is %v: %v", info, err)
	}
	f.RemoveAll()
	if _, err := os.Stat(path); !os.IsNotExist(err) {
		t.Errorf("the file stays: %v", err)
	}
}
