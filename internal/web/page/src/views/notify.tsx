// The menu items for notifications, the home screen, and the move to a mailbox, which both may need.
import { anywhere, moveTo } from "../model/link";
import { choose, chosen, hasHomeDialog, mayNotify, notifying, onIOS, showHomeDialog } from "../model/notify";
import type { Level } from "../model/push";
import { standalone, state, toast, touch } from "../model/state";
import { onLocalNetwork } from "../net/code";
import { t } from "../words";
import { Icon } from "./icons";
import { Choice, closeSheet, openSheet, Sheet } from "./sheet";

function Levels() {
  const option = (label: string, level: Level) => {
    const checked = chosen() === level;
    const pick = () => {
      closeSheet();
      void choose(level).then(() => chosen() && !state.toast && toast(t("PushOn")));
    };
    return (
      <button type="button" class="choice" role="radio" aria-checked={checked} onClick={pick}>
        <Icon name={checked ? "tick" : "M12 4a8 8 0 1 0 0 16 8 8 0 0 0 0-16"} />
        {label}
      </button>
    );
  };
  return (
    <Sheet title={t("Notify")}>
      <div role="radiogroup" aria-label={t("Notify")}>
        {option(state.door?.mine ? t("PushImportantOwn") : t("PushImportant"), "important")}
        {option(t("AllMessages"), "all")}
      </div>
      {chosen() && <Choice icon="close" label={t("PageNotifyOff")} run={choose} />}
      <p class="facts">{notifying() ? t("PushOnlyOpen") : t("PushAbout")}</p>
    </Sheet>
  );
}

function explain(title: string, text: string) {
  openSheet(
    <Sheet title={title}>
      <p>{text}</p>
    </Sheet>,
  );
}

/** Offers the move to the mailbox, if the page has one, and reports whether it has. `why` says what the move is needed for. */
export function offerMailbox(why?: string): boolean {
  const server = anywhere();
  if (!server) return false;
  openSheet(
    <Sheet title={t("AnywhereMove")}>
      {why && <p>{why}</p>}
      <p>{t("AnywhereAbout", { Address: new URL(server.origin).host })}</p>
      {state.mailboxAway && <p>{t("AnywhereLater")}</p>}
      <div class="buttons">
        <button type="button" class="button primary" disabled={state.mailboxAway} onClick={() => moveTo(server)}>
          {t("Continue")}
        </button>
      </div>
    </Sheet>,
  );
  return true;
}

function offerNotifications() {
  if (mayNotify()) openSheet(<Levels />);
  else if (!isSecureContext && offerMailbox(t("PushNeedsHTTPS"))) return;
  else if (!isSecureContext) explain(t("Notify"), t("PushNeedsHTTPS"));
  else explain(t("Notify"), onIOS && !standalone ? `${t("PushNeedsHome")} ${t("HomeStepsIOS")}` : t("PageNotifyDenied"));
}

function offerHome() {
  if (onLocalNetwork && offerMailbox(t("HomeMoveFirst"))) return;
  if (hasHomeDialog()) showHomeDialog();
  else explain(t("HomeAdd"), onIOS ? t("HomeStepsIOS") : t("HomeSteps"));
}

export function NotifyChoices() {
  return (
    <>
      <Choice icon="bell" label={chosen() ? t("Notify") : t("PageNotifyOn")} run={offerNotifications} />
      {!standalone && (touch || hasHomeDialog()) && <Choice icon="plus" label={t("HomeAdd")} run={offerHome} />}
    </>
  );
}
