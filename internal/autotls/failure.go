package autotls

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/mholt/acmez/v3/acme"
)

// Cause classifies a failure by what the operator has to fix.
type Cause string

// The causes of a failure.
const (
	DNS        Cause = "DNS"        // the authority cannot resolve the name, or a CAA record excludes the authority
	ClosedPort Cause = "port"       // the authority's connection did not reach this server
	RateLimit  Cause = "rate limit" // the authority refuses further requests for now
	Authority  Cause = "authority"  // the authority is unreachable, or refuses for another reason
	Other      Cause = "other"      // for example, the disk is full
)

// Failure explains why an attempt to obtain or renew the certificate failed.
type Failure struct {
	Cause  Cause  `json:"cause"`
	Hint   string `json:"hint"`   // what to do, in whole sentences
	Detail string `json:"detail"` // the underlying error; may contain untrusted text from the authority
}

// explain classifies an error of certmagic, and adds a hint for the operator.
func explain(cfg Config, err error) Failure {
	problem, refused := errors.AsType[acme.Problem](err)
	_, unreachable := errors.AsType[*url.Error](err)
	failure := func(cause Cause, format string, args ...any) Failure {
		f := Failure{Cause: cause, Hint: fmt.Sprintf(format, args...), Detail: err.Error()}
		if problem.Detail != "" {
			f.Detail = problem.Detail
		}
		return f
	}
	switch {
	case problem.Type == acme.ProblemTypeRateLimited, problem.Status == http.StatusTooManyRequests:
		return failure(RateLimit,
			"The certificate authority has received too many requests for %s or from this address. "+
				"Wait for its rate limit to reset; restarting does not help.",
			cfg.Name)
	case problem.Type == acme.ProblemTypeCAA:
		return failure(DNS, "Allow the certificate authority in the CAA records of %s.", cfg.Name)
	case isLookupFailure(problem):
		return failure(DNS, "Give %s an A or AAAA record with this computer's public address.", cfg.Name)
	case isConnectionFailure(problem):
		return failure(ClosedPort,
			"TCP port %s of %s must be routed to this node, which listens on %s. "+
				"Check the firewall, the router and other web servers, and that every A and AAAA record points to "+
				"this computer.",
			Port, cfg.Name, cfg.Listen)
	case strings.Contains(err.Error(), "could not start listener"): // certmagic has no type for this error
		return failure(ClosedPort,
			"The node cannot listen on %s. On Linux, a port below 1024 needs the capability CAP_NET_BIND_SERVICE.",
			cfg.Listen)
	case refused:
		return failure(Authority, "The certificate authority at %s refused the request.", cfg.Authority)
	case unreachable:
		return failure(Authority, "Check that this computer can reach %s and trusts its certificate.", cfg.Authority)
	}
	return failure(Other, "Check the free disk space, and that %s is an ACME directory.", cfg.Authority)
}

// isLookupFailure reports whether the authority could not resolve the name.
func isLookupFailure(p acme.Problem) bool {
	if p.Type == acme.ProblemTypeDNS {
		return true
	}
	// Some authorities report a failed lookup as a malformed request.
	isMalformed := isFromValidation(p) && p.Type == acme.ProblemTypeMalformed
	return isMalformed && strings.Contains(p.Detail, "resolv")
}

// isConnectionFailure reports whether the authority's connection for the challenge reached no server, or the wrong one.
func isConnectionFailure(p acme.Problem) bool {
	switch p.Type {
	case acme.ProblemTypeConnection, acme.ProblemTypeTLS, acme.ProblemTypeUnauthorized:
		return isFromValidation(p)
	}
	return false
}

// isFromValidation reports whether the problem occurred while the authority was validating the name.
func isFromValidation(p acme.Problem) bool {
	_, ok := p.Resource.(acme.Authorization)
	return ok
}

func failureFile(data string) string { return filepath.Join(data, folder, "failure.json") }

// save records f in the data directory, where [LastFailure] reads it.
func (f Failure) save(data string) error {
	text, err := json.Marshal(f)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(data, folder), 0o700); err != nil {
		return err
	}
	return os.WriteFile(failureFile(data), text, 0o600)
}

// LastFailure returns the failure of the latest attempt in a data directory, or false if that attempt succeeded
// or there was none. Another process may call it while the Manager runs.
func LastFailure(data string) (f Failure, failed bool) {
	text, err := os.ReadFile(failureFile(data))
	if err != nil {
		return Failure{}, false
	}
	err = json.Unmarshal(text, &f)
	return f, err == nil
}

// ForgetFailure removes the record that LastFailure reads. Call it at each start, because the settings that
// caused the failure may have changed.
func ForgetFailure(data string) {
	_ = os.Remove(failureFile(data)) // there usually is no such file
}
