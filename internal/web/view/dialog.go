package view

import "tertulia/internal/view/action"

// Dialog is an [action.Dialog] without its functions.
type Dialog struct {
	Title  string   `json:"title"`
	Text   string   `json:"text,omitempty"`
	Code   *Code    `json:"code,omitempty"`
	Steps  []string `json:"steps,omitempty"`
	Notes  []string `json:"notes,omitempty"`
	Fields []Field  `json:"fields,omitempty"`
	Items  []Choice `json:"items,omitempty"`
	Submit *Choice  `json:"submit,omitempty"`
	Live   bool     `json:"live,omitempty"`
	Print  bool     `json:"print,omitempty"`
	// The items get a search field.
	Search bool `json:"search,omitempty"`
	// Only one of the items can be on.
	OneOf bool `json:"oneOf,omitempty"`
}

// Code is an [action.Code]. The caller of [DialogOf] fills in QR.
type Code struct {
	Text    string   `json:"text"`
	Caption string   `json:"caption,omitempty"`
	Lines   []string `json:"lines,omitempty"`
	QR      []string `json:"qr,omitempty"`
	Copy    string   `json:"copy,omitempty"`
	Open    string   `json:"open,omitempty"`
}

// Field is an [action.Field].
type Field struct {
	ID string `json:"id"`
	// A ticked checkbox has the value "on". "one" and "many" have the ids of the chosen `options` as values.
	Kind  action.FieldKind `json:"kind"`
	Label string           `json:"label"`
	About string           `json:"about,omitempty"`
	Value string           `json:"value,omitempty"`
	// The id of the checkbox directly before this field, if the field applies only while that is ticked.
	Needs    string `json:"needs,omitempty"`
	NeedsKey string `json:"needs_key,omitempty"`
	// Those that are `on` are chosen in advance.
	Options []Choice `json:"options,omitempty"`
}

// Choice is an [action.Action] or an [action.Option]. ID is empty if the line cannot be chosen.
type Choice struct {
	// Omitted if the line cannot be chosen.
	ID     string      `json:"id,omitempty"`
	Label  string      `json:"label"`
	Below  string      `json:"below,omitempty"`
	Icon   action.Icon `json:"icon,omitempty"`
	Danger bool        `json:"danger,omitempty"`
	// The state of a switch. Unlike other fields, it is sent when it is false.
	On *bool `json:"on,omitempty"`

	// Begins a section of the list.
	Heading string `json:"heading,omitempty"`
	Primary bool   `json:"primary,omitempty"`
	// The id of a second action, which has a small button at the end of the line.
	More string `json:"more,omitempty"`
}

// DialogOf converts d for the page. It returns nil if d is nil.
func DialogOf(d *action.Dialog) *Dialog {
	if d == nil {
		return nil
	}
	out := &Dialog{
		Title:  d.Title,
		Text:   d.Text,
		Steps:  d.Steps,
		Notes:  d.Notes,
		Live:   d.Live,
		Print:  d.Print,
		Search: d.Searchable(),
		OneOf:  d.OneOf,
	}
	if c := d.Code; c != nil {
		out.Code = &Code{Text: c.Text, Caption: c.Caption, Lines: c.Lines, Copy: c.Copy, Open: c.Open}
	}
	for _, f := range d.Fields {
		field := Field{
			ID:       f.ID,
			Kind:     f.Kind,
			Label:    f.Label,
			About:    f.About,
			Value:    f.Value,
			Needs:    f.Needs,
			NeedsKey: f.NeedsKey,
		}
		for _, o := range f.Options {
			option := Choice{ID: o.Key, Label: o.Label, Below: o.Below}
			if o.Chosen {
				option.On = new(true)
			}
			field.Options = append(field.Options, option)
		}
		out.Fields = append(out.Fields, field)
	}
	for _, a := range d.Items {
		out.Items = append(out.Items, choiceOf(a))
	}
	if d.Submit.Offered() {
		out.Submit = new(choiceOf(d.Submit))
	}
	return out
}

func choiceOf(a action.Action) Choice {
	c := Choice{
		Label:   a.Label,
		Below:   a.Below,
		Icon:    a.Icon,
		Danger:  a.Danger,
		On:      a.On,
		Heading: a.Heading,
		Primary: a.Primary,
	}
	if a.More != nil {
		c.More = a.More.ID
	}
	if a.Dialog != nil || a.Load != nil || a.Run != nil || a.Change != nil {
		c.ID = a.ID
	}
	return c
}
