package web

import (
	"encoding/json"
	"mime"
	"net/http"
	"os"
	"slices"
	"time"

	"tertulia/chat"
)

// installerWait is how long a download may take.
const installerWait = time.Hour

// Installers are no secret, and a laptop cannot scan a code. So they need none, and are not sealed.

func (s *server) listInstallers(w http.ResponseWriter, _ *http.Request) {
	list := []map[string]string{}
	for _, i := range s.node.Installers() {
		list = append(list, map[string]string{"name": i.Name, "size": chat.SizeText(i.Size)})
	}
	setInert(w, "application/json")
	_ = json.NewEncoder(w).Encode(list) // the page has gone
}

func (s *server) sendInstaller(w http.ResponseWriter, r *http.Request) {
	all := s.node.Installers()
	i := slices.IndexFunc(all, func(i chat.Installer) bool { return i.Name == r.PathValue("name") })
	if i < 0 {
		http.NotFound(w, r)
		return
	}
	f, err := os.Open(all[i].Path)
	if err != nil {
		s.Log.Warn("installer not readable", "err", err)
		http.NotFound(w, r)
		return
	}
	defer f.Close()
	setInert(w, "application/octet-stream")
	w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": all[i].Name}))
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(installerWait)) // the server's own writer has deadlines
	http.ServeContent(w, r, "", time.Time{}, f)
}

// setInert keeps a browser from running an answer.
func setInert(w http.ResponseWriter, mediaType string) {
	w.Header().Set("Content-Type", mediaType)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Content-Security-Policy", "default-src 'none'; sandbox allow-downloads")
	w.Header().Set("Cache-Control", "no-store")
}
