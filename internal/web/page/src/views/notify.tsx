// The menu items for notifications and the home screen.
import { choose, chosen, hasHomeDialog, mayNotify, notifying, onIOS, showHomeDialog } from "../model/notify";
import type { Level } from "../model/push";
import { standalone, state, touch } from "../model/state";
import { t } from "../words";
import { Icon } from "./icons";
import { Choice, closeSheet, openSheet, Sheet } from "./sheet";

function Levels() {
  const option = (label: string, level: Level) => {
    const checked = chosen() === level;
    const pick = () => {
      closeSheet();
      void choose(level);
    };
    return (
      <button type="button" class="choice" role="radio" aria-checked={checked} onClick={pick}>
        <Icon name={checked ? "tick" : "M0 0"} />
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

function offerNotifications() {
  if (mayNotify()) openSheet(<Levels />);
  else if (!isSecureContext) explain(t("Notify"), t("PushNeedsHTTPS"));
  else explain(t("Notify"), onIOS && !standalone ? `${t("PushNeedsHome")} ${t("HomeStepsIOS")}` : t("PageNotifyDenied"));
}

function offerHome() {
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
