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

/** Returns the code that was used before the one in the URL, or the newest one, if there is any other. */
export function nextCode(): string | undefined {
  const codes = saved.get<string[]>("codes") ?? [];
  return codes[codes.indexOf(location.hash) - 1] ?? otherCodes().pop();
}

/** Forgets the code in the URL, because it has ended. */
export function dropCode(): void {
  saved.set("codes", otherCodes());
}
