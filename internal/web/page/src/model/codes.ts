// A person may have used several access codes of one room at this origin, such as the group's own and that of a meeting.
// If one ends, the page continues with another.
import { saved } from "./saved";

const maxCodes = 4;

const otherCodes = () => (saved.get<string[]>("codes") ?? []).filter((code) => code !== location.hash);

/** Records that the code in the URL has worked. The first one is always kept. */
export function keepCode(): void {
  if (saved.get<string[]>("codes")?.includes(location.hash)) return;
  const codes = [...otherCodes(), location.hash];
  codes.splice(1, codes.length - maxCodes);
  saved.set("codes", codes);
}

/** Drops the code in the URL, and navigates to another one. It reports false if there is none. */
export function switchCode(): boolean {
  const codes = otherCodes();
  const next = codes[codes.length - 1];
  if (!next) return false;
  saved.set("codes", codes);
  location.replace(next);
  return true;
}
