// Starts the page.
import { render } from "preact";
import { unpack } from "./model/carry";
import { startCopies } from "./model/copy";
import { parseHandover } from "./model/hall";
import { start } from "./model/link";
import { install } from "./model/notify";
import { common } from "./model/saved";
import { onUpdate, standalone, update, wide } from "./model/state";
import { parseCode } from "./net/code";
import { App } from "./views/app";
import { syncHistory } from "./views/back";
import { setLaterSource } from "./views/lazy";
import { lang, t } from "./words";

setLaterSource(() => import("./views/later"));
document.documentElement.lang = lang;
const root = document.body.appendChild(document.createElement("div"));
root.id = "page";
onUpdate(() => {
  render(<App />, root);
  syncHistory();
});

// The manifest's start URL has no access code, so a launch from the home screen reuses the last code that worked.
const lastCode = common.get<string>("code");
if (!location.hash && lastCode && standalone) history.replaceState(null, "", lastCode);
const handover = parseHandover();
// The service worker appends the room of a tapped notification to the URL.
const [fragment = "", tapped] = location.hash.split("?room=");
if (tapped && !handover) history.replaceState(null, "", fragment);
if (!handover) unpack();
const code = parseCode(location.hash);
if (handover) update({ stage: "ended", handover });
else if (code) {
  start(code);
  startCopies();
  void install(tapped);
} else update({ stage: "ended", notice: location.hash ? t("PageDamaged") : t("PageScan") });

addEventListener("hashchange", () => location.reload());
wide.addEventListener("change", () => update());
document.addEventListener("visibilitychange", () => update());

// Safari's keyboard overlays the page instead of resizing it, so fit the page to the visible area.
function fitViewport() {
  const zoomed = !visualViewport || visualViewport.scale > 1.01;
  root.style.height = zoomed ? "" : `${visualViewport?.height}px`;
  root.style.top = zoomed ? "" : `${visualViewport?.offsetTop}px`;
}
window.visualViewport?.addEventListener("resize", fitViewport);
window.visualViewport?.addEventListener("scroll", fitViewport);
update();
