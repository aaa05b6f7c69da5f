package phrase

// PluralMentions is on the button that leads to the messages which name or answer the person.
const PluralMentions = "mentions unseen"
