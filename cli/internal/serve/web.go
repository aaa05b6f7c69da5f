package serve

import (
	"cmp"
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/internal/web"
	"tertulia/node"
)

// namedPort is the page's port if its address comes from a certificate, and --web names no port.
const namedPort = "8443"

// webFlags say where and how the page for phones is served.
type webFlags struct {
	listen, url, cert, key    string
	domain, acmeURL, acmeRoot string
}

func (f *webFlags) add(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.listen, "web", "",
		"serve the web page for phones on this `ADDR`; empty = all interfaces, on a port that the node remembers")
	cmd.Flags().StringVar(&f.url, "web-url", "",
		"the `URL` at which phones reach the web page, for example behind a proxy")
	command.PathFlag(cmd, &f.cert, "web-cert", "",
		"serve the page over HTTPS, with the certificate in this PEM `FILE`; it is read again when it changes")
	command.PathFlag(cmd, &f.key, "web-key", "", "read the private key for --web-cert from this PEM `FILE`")
	cmd.Flags().StringVar(&f.domain, "domain", "",
		"serve the page at https://`NAME` on port 443, with a certificate that is obtained and renewed automatically; "+
			"accepts the terms of the certificate authority")
	cmd.Flags().StringVar(&f.acmeURL, "acme-url", "",
		"get the certificate for --domain from the ACME directory at this `URL`; empty = Let's Encrypt")
	command.PathFlag(cmd, &f.acmeRoot, "acme-root", "",
		"verify the server of --acme-url with the root certificate in this PEM `FILE`")
}

// configs returns the listener and server configurations for the phones' web page when --domain is not set.
func (f webFlags) configs(log *slog.Logger) (place node.WebConfig, page web.Config, err error) {
	place, page = node.WebConfig{Listen: f.listen}, web.Config{Log: log}
	host, port, err := splitWeb(f.listen)
	if err != nil {
		return place, page, err
	}
	place.URL, err = publicURL(f.url, f.cert != "")
	if err != nil {
		return place, page, err
	}
	switch {
	case f.cert == "" && f.key == "":
		page.Proxied = place.URL != ""
		return place, page, nil
	case f.cert == "" || f.key == "":
		return place, page, chat.Errorf(chat.CodeInvalid, "--web-cert and --web-key must be used together.").
			WithHint("Specify both flags. They can point to the same file.")
	}
	cert, err := loadCertificate(f.cert, f.key, log)
	if err != nil {
		return place, page, err
	}
	place.TLS = true
	page.TLS = &tls.Config{GetCertificate: cert.get, MinVersion: tls.VersionTLS12}
	if name := cert.name(); place.URL == "" && name != "" {
		port = cmp.Or(port, namedPort)
		place.Listen = net.JoinHostPort(host, port)
		place.URL = "https://" + strings.TrimSuffix(name+":"+port, ":443")
	}
	return place, page, nil
}

// splitWeb reads the value of --web. The port is "" if the node is to choose it.
func splitWeb(address string) (host, port string, err error) {
	host, port, err = net.SplitHostPort(cmp.Or(address, ":"))
	number, wrong := strconv.ParseUint(cmp.Or(port, "0"), 10, 16)
	if err = cmp.Or(err, wrong); err != nil {
		return "", "", chat.Errorf(chat.CodeInvalid, "The --web address %q is invalid.", address).
			WithCause(err).
			WithHint(addressHint)
	}
	if number == 0 {
		return host, "", nil
	}
	return host, strconv.FormatUint(number, 10), nil
}

// publicURL returns the value of --web-url as an origin, or "" for none.
func publicURL(text string, withCertificate bool) (string, error) {
	if text == "" {
		return "", nil
	}
	u, err := url.Parse(text)
	isWeb := err == nil && (u.Scheme == "http" || u.Scheme == "https")
	switch {
	case !isWeb || u.Hostname() == "" || u.User != nil:
		return "", chat.Errorf(chat.CodeInvalid, "--web-url must be an HTTP or HTTPS URL, not %q.", text).
			WithHint("Example: https://chat.example.org")
	case strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "":
		return "", chat.Errorf(chat.CodeInvalid, "The web page must be at the root of its host, not at %s.", text).
			WithHint("Give the web page its own host name, such as https://chat.example.org")
	case withCertificate && u.Scheme != "https":
		return "", chat.Errorf(chat.CodeInvalid, "With --web-cert, --web-url must begin with https://.")
	}
	return u.Scheme + "://" + strings.ToLower(u.Host), nil
}

// servedNode wraps the node that is exposed to clients, to add what the page's server knows.
type servedNode struct {
	*node.Node
	proxied bool   // as in web.Config
	dir     string // the data directory
}

// OpenPhones refuses an address that would let nobody in: behind a proxy, no browser counts as local.
func (s servedNode) OpenPhones(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	if o.Local && s.proxied {
		return chat.PhoneAddress{}, chat.Errorf(chat.CodeForbidden,
			"With --web-url, the node cannot distinguish this computer's browser from other browsers.").
			WithHint("Get an address for any browser: tertulia phones --mine")
	}
	return s.Node.OpenPhones(ctx, o)
}
