package serve

import (
	"cmp"
	"context"
	"crypto/x509"
	"log/slog"
	"net"
	"net/url"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/internal/autotls"
	"tertulia/internal/web"
	"tertulia/node"
)

var errDomainWithoutPage = chat.Errorf(chat.CodeInvalid,
	"--domain cannot be used on a relay, because a relay does not serve the web page for phones.").
	WithHint("Use --domain on a member's node or on a mailbox. To put a DNS name into links, use --dns-name.")

// pageSetup is the result of the flags for the page.
type pageSetup struct {
	place  node.WebConfig
	server web.Config
	domain *autotls.Manager // nil without --domain
}

// setUp validates the flags and prepares the page of the node in the data directory dir.
func (f webFlags) setUp(dir string, log *slog.Logger) (p pageSetup, err error) {
	if f.domain == "" {
		if f.acmeURL != "" || f.acmeRoot != "" {
			return p, chat.Errorf(chat.CodeInvalid, "--acme-url and --acme-root need --domain.").
				WithHint("Add --domain, for example: --domain chat.example.org")
		}
		p.place, p.server, err = f.configs(log)
		return p, err
	}
	cfg, err := f.domainConfig()
	if err != nil {
		return p, err
	}
	cfg.Data, cfg.Log = dir, log
	m := autotls.New(cfg)
	// The URL has no port even if --web names one, because the authority requires port 443 to lead here.
	return pageSetup{
		place:  node.WebConfig{Listen: cfg.Listen, URL: "https://" + cfg.Name, TLS: true},
		server: web.Config{TLS: m.TLSConfig(), Log: log},
		domain: m,
	}, nil
}

// domainConfig validates --domain and the flags that go with it.
func (f webFlags) domainConfig() (cfg autotls.Config, err error) {
	switch {
	case f.cert != "" || f.key != "":
		return cfg, chat.Errorf(chat.CodeInvalid, "--domain cannot be combined with --web-cert or --web-key.").
			WithHint("Omit both flags: with --domain, the node obtains its own certificate.")
	case f.url != "":
		return cfg, chat.Errorf(chat.CodeInvalid, "--domain and --web-url cannot be used together.").
			WithHint("If a proxy in front of the node has the certificate, omit --domain. Otherwise omit --web-url.")
	}
	cfg.Name, err = autotls.ParseName(f.domain)
	if err != nil {
		return cfg, chat.Errorf(chat.CodeInvalid, "--domain %q %v.", f.domain, err).
			WithHint("Example: --domain chat.example.org")
	}
	host, port, err := splitWeb(f.listen)
	if err != nil {
		return cfg, err
	}
	cfg.Listen = net.JoinHostPort(host, cmp.Or(port, autotls.Port))
	cfg.Authority = f.acmeURL
	authority, err := url.Parse(f.acmeURL)
	isHTTPS := err == nil && authority.Scheme == "https" && authority.Hostname() != ""
	if f.acmeURL != "" && !isHTTPS {
		return cfg, chat.Errorf(chat.CodeInvalid, "--acme-url must be an HTTPS URL, not %q.", f.acmeURL).
			WithHint("Example: https://ca.example.org/acme/directory")
	}
	if f.acmeRoot == "" {
		return cfg, nil
	}
	roots, err := command.ReadPEM("root certificate", f.acmeRoot)
	if err != nil {
		return cfg, err
	}
	cfg.Roots = x509.NewCertPool()
	if !cfg.Roots.AppendCertsFromPEM(roots) {
		return cfg, chat.Errorf(chat.CodeInvalid, "%s contains no certificate.", f.acmeRoot).
			WithHint("--acme-root must contain the root certificate of the certificate authority, in PEM format.")
	}
	return cfg, nil
}

// openDomain opens the page's port for the certificate authority, if --domain is set.
func (s *server) openDomain(ctx context.Context) {
	autotls.ForgetFailure(s.dir)
	if s.page.domain != nil {
		s.node.KeepPageOpen(ctx)
	}
}

// Status adds a warning if the last attempt to get the certificate of --domain has failed.
func (s servedNode) Status(ctx context.Context) (chat.Status, error) {
	status, err := s.Node.Status(ctx)
	if f, failed := autotls.LastFailure(s.dir); failed && err == nil {
		status.Warnings = append(status.Warnings, chat.Warning{
			Kind:   chat.WarnCertificate,
			Cause:  string(f.Cause),
			Detail: f.Detail,
			Hint:   f.Hint,
		})
	}
	return status, err
}
