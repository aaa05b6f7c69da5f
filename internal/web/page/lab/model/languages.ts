// The languages of internal/locale, with the lab's texts. The server embeds them in the HTML, English first.

/** The plural forms of a text, by the names of Intl.PluralRules. */
type Forms = { other: string } & Record<string, string>;
export type Language = { tag: string; name: string; decimalMark: string; texts: Record<string, Forms> };

export const languages: [Language, ...Language[]] = JSON.parse(document.getElementById("languages")?.textContent ?? "");

const baseOf = (tag: string) => tag.split(/[-_]/)[0];

/** Returns the language with the given tag, or else one of another region, or else English. */
export const matchLanguage = (wanted: string): Language =>
  languages.find(({ tag }) => tag === wanted) ?? languages.find(({ tag }) => baseOf(tag) === baseOf(wanted)) ?? languages[0];
