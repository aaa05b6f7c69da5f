// The welcome screen for an owner who already uses Tertulia: it links this device, and explains how to restore a backup.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { enterAs } from "../model/link";
import { state, update } from "../model/state";
import { t } from "../words";
import { InternetDetails } from "./internet";

export function Returning() {
  const field = useRef<HTMLInputElement>(null);
  const internet = useRef<HTMLInputElement>(null);
  const [sent, setSent] = useState(false);
  const busy = sent && !state.notice;
  useLayoutEffect(() => field.current?.focus(), []);
  const submit = (event: Event) => {
    event.preventDefault();
    if (busy) return;
    setSent(true);
    const code = field.current?.value.trim() ?? "";
    if (code.startsWith("tertulia-device:")) void enterAs(code, internet.current?.checked);
    else update({ notice: t("PageNoLinkCode") });
  };
  return (
    <>
      <form onSubmit={submit}>
        <p class="muted">{t("DeviceWhere")}</p>
        <label>
          {t("DeviceCode")}
          <input ref={field} autocomplete="off" spellcheck={false} />
        </label>
        <label class="pick">
          <input ref={internet} type="checkbox" />
          {t("Internet")}
        </label>
        <p class="muted">{t("InternetAbout")}</p>
        <InternetDetails />
        <p class="error" role="alert">
          {state.notice}
        </p>
        <button type="submit" class="button primary">
          {busy ? t("DeviceSeeking") : t("DeviceJoin")}
        </button>
      </form>
      <section>
        <h2>{t("Restore")}</h2>
        <p>{t("BackupRestoreHow")}</p>
      </section>
    </>
  );
}
