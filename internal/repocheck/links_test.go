package repocheck

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

var (
	ruleName    = regexp.MustCompile(`\b([BHLP]-?[0-9]+|U([1-9]|1[0-4]))\b`) // U16 is an integer type, not a rule
	commentLink = regexp.MustCompile(`docs/[\w/-]+\.md(#[\w-]+)?`)
	pageLink    = regexp.MustCompile(`\]\(([\w./-]+\.md)?(#[\w-]+)?\)`)
	anchor      = regexp.MustCompile(`<a name="([\w-]+)">`)
	heading     = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInSlug   = regexp.MustCompile(`<[^>]*>|[^\w -]`)
)

// citingDirs are the top-level directories whose comments cite the rules of the protocol.
var citingDirs = []string{"ordering", "election", "node", "p2p", "storage"}

func TestEveryLinkAndCitedRuleExistsInTheManual(t *testing.T) {
	check := checkLinks(t, os.DirFS(repoRoot))
	for _, finding := range check.findings {
		t.Error(finding)
	}
	if check.citations < 100 {
		t.Errorf("found only %d citations of rules; check citingDirs", check.citations)
	}
}

func TestBrokenLinksAndUnknownRulesAreReported(t *testing.T) {
	check := checkLinks(t, fstest.MapFS{
		"docs/protocol.md":   {Data: []byte("## Late words\n[L6](protocol/a.md#l6), [moved](#l6)\n")},
		"docs/protocol/a.md": {Data: []byte("## <a name=\"l6\"></a>L6\n[late](../protocol.md#late-words)\n")},
		"ordering/a.go":      {Data: []byte("package a // by L6 and L-6, docs/protocol/a.md#l6\n")},
		"ordering/a_test.go": {Data: []byte("package a\n\n// See docs/protocol.md#forks.\nvar p99 = \"P99\"\n")},
	})
	want := []string{
		"docs/protocol.md: broken link to docs/protocol.md#l6",
		"ordering/a.go: the protocol has no rule L-6",
		"ordering/a_test.go: broken link to docs/protocol.md#forks",
	}
	if !slices.Equal(check.findings, want) {
		t.Errorf("got %q, want %q", check.findings, want)
	}
}

// linkCheck finds references to pages, sections and rules that the manual does not have.
type linkCheck struct {
	targets   map[string]bool // each "page" and "page#anchor"
	rules     map[string]bool // the anchors of the protocol's pages
	citations int             // how often comments cite a rule
	findings  []string
}

func checkLinks(t *testing.T, tree fs.FS) *linkCheck {
	t.Helper()
	check := &linkCheck{targets: map[string]bool{}, rules: map[string]bool{}}
	eachFile(t, tree, ".md", check.addPage)
	eachFile(t, tree, ".md", check.checkPage)
	eachFile(t, tree, ".go", check.checkComments)
	return check
}

// eachFile calls visit for each source file that has the given extension.
func eachFile(t *testing.T, tree fs.FS, extension string, visit func(name, content string)) {
	t.Helper()
	skipped := []string{".git", ".cache", "bin", "build", "dist", "node_modules", "testdata"}
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && slices.Contains(skipped, entry.Name()) {
			return fs.SkipDir
		}
		if path.Ext(name) != extension {
			return nil
		}
		content, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		visit(name, string(content))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func (c *linkCheck) addPage(name, content string) {
	c.targets[name] = true
	for _, match := range anchor.FindAllStringSubmatch(content, -1) {
		c.targets[name+"#"+match[1]] = true
		if strings.HasPrefix(name, "docs/protocol") {
			c.rules[match[1]] = true
		}
	}
	for _, match := range heading.FindAllStringSubmatch(content, -1) {
		words := notInSlug.ReplaceAllString(strings.ToLower(match[1]), "")
		c.targets[name+"#"+strings.ReplaceAll(words, " ", "-")] = true
	}
}

func (c *linkCheck) checkPage(name, content string) {
	for _, match := range pageLink.FindAllStringSubmatch(content, -1) {
		page := name
		if match[1] != "" {
			page = path.Join(path.Dir(name), match[1])
		}
		c.checkTarget(name, page+match[2])
	}
}

func (c *linkCheck) checkComments(name, source string) {
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		c.findings = append(c.findings, err.Error())
		return
	}
	topDir, _, _ := strings.Cut(name, "/")
	for _, comment := range file.Comments {
		for _, target := range commentLink.FindAllString(comment.Text(), -1) {
			c.checkTarget(name, target)
		}
		if slices.Contains(citingDirs, topDir) {
			c.checkRules(name, comment.Text())
		}
	}
}

func (c *linkCheck) checkRules(name, comment string) {
	for _, rule := range ruleName.FindAllString(comment, -1) {
		c.citations++
		if !c.rules[strings.ToLower(rule)] {
			c.findings = append(c.findings, name+": the protocol has no rule "+rule)
		}
	}
}

func (c *linkCheck) checkTarget(name, target string) {
	if !c.targets[target] {
		c.findings = append(c.findings, name+": broken link to "+target)
	}
}
