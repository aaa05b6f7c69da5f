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

// installerWait is the timeout for downloading an installer.
const installerWait = time.Hour

// Installers are served without an access code and outside the encrypted channel, because they are not secret
// and a laptop cannot scan a QR code.

func (s *server) listInstallers(w http.ResponseWriter, _ *http.Request) {
	list := []map[string]string{}
	for _, i := range s.node.Installers() {
		list = append(list, map[string]string{"name": i.Name, "size": chat.SizeText(i.Size)})
	}
	setInert(w, "application/json")
	_ = json.NewEncoder(w).Encode(list) // fails only if the client has disconnected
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
	disposition := mime.FormatMediaType("attachment", map[string]string{"filename": all[i].Name})
	w.Header().Set("Content-Disposition", disposition)
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(installerWait)) // net/http's ResponseWriter supports deadlines
	http.ServeContent(w, r, "", time.Time{}, f)
}

// setInert sets headers that prevent a browser from executing or caching the response.
func setInert(w http.ResponseWriter, mediaType string) {
	w.Header().Set("Content-Type", mediaType)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Content-Security-Policy", "default-src 'none'; sandbox allow-downloads")
	w.Header().Set("Cache-Control", "no-store")
}
