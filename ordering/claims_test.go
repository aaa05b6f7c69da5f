package ordering

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestMergeDecisionDecodesAsRemovalForOlderVersions(t *testing.T) {
	long := strings.Repeat("n", MaxName)
	for _, name := range []string{long, ""} {
		want := Merge{Dismissal{By: long, Person: PersonKey{1}, Name: name}, PersonKey{2}, long}
		e := &Entry{Kind: LineDecision, Body: want.Encode()}
		if got, ok := e.Merge(); !ok || got != want {
			t.Errorf("the merge is read as %+v", got)
		}
		if d, ok := e.Dismissal(); ok != (name != "") || ok && d != want.Dismissal {
			t.Errorf("with the name %q, the removal is read as %+v, %t", name, d, ok)
		}
		if _, err := DecodeDecision(e.Body); err == nil {
			t.Error("the graph would act on the merge")
		}
	}
	plain := Dismissal{By: "Ana", Person: PersonKey{1}, Name: "Kim"}
	for _, body := range [][]byte{plain.Encode(), Merge{plain, plain.Person, "Kim"}.Encode()} {
		if m, ok := (&Entry{Kind: LineDecision, Body: body}).Merge(); ok {
			t.Errorf("%+v counts as a merge", m)
		}
	}
}

func TestFullNoticeKeepsNewestClaimAnswersWithinSizeLimit(t *testing.T) {
	s := Serving{HasPresent: true, Claims: make([]Claim, MaxClaims)}
	for i := range MaxClaimAnswers {
		s.ClaimAnswers = append(s.ClaimAnswers, ClaimAnswer{Claim{Browser: PersonKey{byte(i)}}, make([]byte, MaxSealedKey)})
	}
	if got, err := DecodeServing(s.Encode()); err != nil || !reflect.DeepEqual(got, s) {
		t.Fatalf("claims are not read back: %v", err)
	}
	s.Page.URL, s.Addresses, s.Answers, s.Present = strings.Repeat("u", MaxPageURL), make([]Address, MaxAddresses), make([]Answer, MaxAnswers), make([]PersonPrefix, MaxPresent)
	s.Askers = slices.Repeat([]Asker{{Name: strings.Repeat("n", MaxName)}}, MaxAskers)
	got, err := DecodeServing(s.Encode())
	if n := len(got.ClaimAnswers); err != nil || len(s.Encode()) > MaxNotice || n == 0 || got.ClaimAnswers[n-1].Claim != s.ClaimAnswers[MaxClaimAnswers-1].Claim {
		t.Errorf("%d bytes hold %d answers: %v", len(s.Encode()), n, err)
	}
}
