// Saving a file through the browser.
import { toast } from "../model/state";
import { t } from "../words";

/** How long the object URL of a saved file stays valid. */
const saveMs = 60_000;

/** On a page without HTTPS, Chromium holds a download back until the person confirms it, even from a blob. */
export const holdsDownloads = !isSecureContext && /Chrome\//.test(navigator.userAgent);

/** File extensions that Chromium downloads without confirmation, from its insecure_download_blocking.cc. */
const exempt = /\.(txt|css|json|[ct]sv|jpe?g|png|gif|tiff?|ico|webp|aac|midi|ogg|wav|webm|mp[34]|mpeg|mov|wmv)$/i;

/** Saves a file as a browser download. A page cannot detect a blocked download, so it warns whenever one is likely. */
export function saveFile(file: File, name: string): void {
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), saveMs);
  if (holdsDownloads && !exempt.test(name)) toast(t("PageKeepDownload"));
}
