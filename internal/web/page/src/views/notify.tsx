// The menu items for notifications.
import { mayNotify, notifying, toggleNotifications } from "../model/notify";
import { t } from "../words";
import { Choice } from "./sheet";

export function NotifyChoices() {
  if (!mayNotify()) return null;
  return <Choice icon="bell" label={notifying() ? t("PageNotifyOff") : t("PageNotifyOn")} run={toggleNotifications} />;
}
