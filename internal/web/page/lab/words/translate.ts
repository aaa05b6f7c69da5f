// Looks up texts in the chosen language.
import { type Language, matchLanguage } from "../model/languages";
import { state } from "../model/state";

type Blanks = Record<string, string | number | undefined> & { Count?: number };

/** Returns a function that calls make once for each language, and returns the result for the chosen one. */
export function perLanguage<T>(make: (language: Language) => T): () => T {
  const made = new Map<string, T>();
  return () => {
    const value = made.get(state.language) ?? make(matchLanguage(state.language));
    made.set(state.language, value);
    return value;
  };
}

export const language = perLanguage((chosen) => chosen);
const pluralRules = perLanguage(({ tag }) => new Intl.PluralRules(tag));

/**
 * Translates an English text and fills in its placeholders. The blank Count selects the plural form.
 * The tests of internal/locale find the texts that this folder passes to tr as string literals.
 */
export function tr(english: string, blanks: Blanks = {}): string {
  const forms = language().texts[english];
  const form = blanks.Count === undefined ? "other" : pluralRules().select(blanks.Count);
  const text = forms?.[form] ?? forms?.other ?? english;
  return text.replace(/\{\{\.(\w+)\}\}/g, (_, name) => String(blanks[name]));
}

/** Returns the label of the button that selects a language. The entry for "English" may shorten the language's name. */
export const buttonLabel = ({ name, texts }: Language) => texts.English?.other ?? name;
