package markup

import (
	"regexp"
	"slices"
	"strings"
)

// Token is a syntax highlighting class.
type Token uint8

// The highlighting classes.
const (
	TokenPlain Token = iota
	TokenComment
	TokenString
	TokenNumber
	TokenKeyword
)

// keywords are common to many languages.
const keywords = `and|as|async|await|break|case|catch|class|const|continue|def|default|defer|do|done|elif|else|end|` +
	`enum|except|export|extends|false|False|fi|finally|fn|for|from|func|function|go|if|impl|import|in|interface|` +
	`lambda|let|match|mut|new|nil|None|not|null|or|package|private|pub|public|raise|range|return|select|self|` +
	`static|struct|switch|then|this|throw|true|True|try|type|use|var|void|while|with|yield`

const sqlKeywords = `(?i:and|as|by|create|delete|from|group|insert|into|join|limit|not|null|on|or|order|select|set|` +
	`table|update|values|where)`

// grammar compiles a highlighting regexp whose capture groups are numbered like the Token constants.
func grammar(comment, words string) *regexp.Regexp {
	const (
		quoted = `"(?:[^"\\\n]|\\.)*"|\B'(?:[^'\\\n]|\\.)*'\B|` + "`[^`]*`"
		number = `\b\d\w*(?:\.\d+)?`
	)
	return regexp.MustCompile(`(` + comment + `)|(` + quoted + `)|(` + number + `)|\b(` + words + `)\b`)
}

// grammars lists the highlighted languages, grouped by comment syntax.
var grammars = []struct {
	languages string
	tokens    *regexp.Regexp
}{
	{
		languages: "c c++ cpp c# cs csharp dart go golang java javascript js json jsx kotlin kt php rs rust scala " +
			"swift ts tsx typescript",
		tokens: grammar(`//.*|/\*(?s:.*?)\*/`, keywords),
	},
	{
		languages: "bash perl py python r rb ruby sh shell toml yaml yml zsh",
		tokens:    grammar(`(?m:^| )#.*`, keywords),
	},
	{
		languages: "lua",
		tokens:    grammar(`--.*`, keywords+`|local`),
	},
	{
		languages: "sql",
		tokens:    grammar(`--.*`, sqlKeywords),
	},
}

// Tokens returns the token of each byte of a block of code. All are plain unless the block names a known language.
func (p *Passage) Tokens() []Token {
	out := make([]Token, len(p.Text))
	for _, g := range grammars {
		if !slices.Contains(strings.Fields(g.languages), strings.ToLower(p.Language)) {
			continue
		}
		for _, match := range g.tokens.FindAllStringSubmatchIndex(p.Text, -1) {
			for t := TokenComment; t <= TokenKeyword; t++ {
				from, to := match[2*t], match[2*t+1] // both are -1 unless group t has matched
				for i := from; i < to; i++ {
					out[i] = t
				}
			}
		}
	}
	return out
}
