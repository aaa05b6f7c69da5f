package phrase

// PluralMentions labels the button that jumps to unseen mentions of, and replies to, the user.
const PluralMentions = "mentions unseen"
