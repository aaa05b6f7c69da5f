// Translated UI strings. ../words.go embeds them in the HTML, and its test checks that each is used in a call of t.
const all: Record<string, Record<string, string>> = JSON.parse(document.getElementById("words")?.textContent ?? "{}");

const offered = Object.keys(all);
const baseOf = (tag: string) => tag.toLowerCase().split(/[-_]/)[0];
const match = (wanted: string) =>
  offered.find((tag) => tag.toLowerCase() === wanted.toLowerCase()) ?? offered.find((tag) => baseOf(tag) === baseOf(wanted));
/** The language of the page: the first of the browser's languages that the HTML has, or else English, or else its only one. */
export const lang = [...navigator.languages, navigator.language].map(match).find(Boolean) ?? (all.en ? "en" : offered[0]) ?? "en";

/** Adds labels that the node has sent. */
export const addWords = (more?: Record<string, string>) => Object.assign(all[lang] ?? {}, more);

/** Keeps a right-to-left name from reordering the sentence around it. */
const isolate = (text: string) => (/[\u0590-\u08ff\ufb1d-\ufefc]/.test(text) ? `\u2068${text}\u2069` : text);

/** Returns a translated string with its {placeholders} filled in. */
export function t(name: string, blanks: Record<string, string | number | undefined> = {}): string {
  return (all[lang]?.[name] ?? name).replace(/\{(\w+)\}/g, (_, blank) => isolate(String(blanks[blank] ?? "")));
}

/** Formats a size in bytes the same way as the node. */
export function sizeInWords(bytes: number): string {
  const power = [1e3, 1e6, 1e9].filter((unit) => bytes >= 0.9995 * unit).length;
  const number = (bytes / 1000 ** power).toLocaleString(lang, { maximumSignificantDigits: 3 });
  return `${number} ${["bytes", "kB", "MB", "GB"][power]}`;
}
