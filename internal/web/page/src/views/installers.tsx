// The installers that the page's own node offers.
import { useEffect, useState } from "preact/hooks";
import { t } from "../words";
import { Icon } from "./icons";
import { holdsDownloads } from "./save";

interface Installer {
  name: string;
  size: string;
}

const maxWaitMs = 5000;
/** Caches the last response, so that a menu does not change size each time it opens. */
let known: Installer[] = [];

export function useInstallers(wanted: boolean): Installer[] {
  const [list, setList] = useState(known);
  useEffect(() => {
    if (!wanted) return;
    const stop = new AbortController();
    setTimeout(() => stop.abort(), maxWaitMs);
    fetch("/installers/", { signal: stop.signal, cache: "no-store" })
      .then(async (response) => {
        known = (await response.json()) ?? [];
        setList(known);
      })
      .catch(() => setList([]));
  }, [wanted]);
  return wanted ? list : [];
}

export const Installers = ({ list }: { list: Installer[] }) => (
  <div class="scrolls">
    <p class="muted">{t("PageInstallAbout")}</p>
    {holdsDownloads && <p>{t("PageKeepDownload")}</p>}
    {list.map(({ name, size }) => (
      <a key={name} class="choice" href={`/installers/${encodeURIComponent(name)}`} download>
        <Icon name="save" />
        <bdi class="grows">{name}</bdi>
        <small>{size}</small>
      </a>
    ))}
  </div>
);
