// The chair's panel: beside the conversation on a wide screen, and a dialog on a narrow one.
import { useState } from "preact/hooks";
import { roomy, setOpen } from "../model/panel";
import { reason, toast } from "../model/state";
import { ask } from "../net/calls";
import type { Dialog } from "../protocol";
import { t } from "../words";
import { Items, openMenu, show, useLive } from "./dialog";
import { IconButton } from "./icons";

export const openPanel = (room: string) => (roomy.matches ? setOpen(true) : openMenu({ menu: "meeting", room }));

export function Panel({ room }: { room: string }) {
  const of = { menu: "meeting", room } as const;
  const [dialog, setDialog] = useState<Dialog>();
  const [running, setRunning] = useState("");
  useLive({ of, path: [] }, true, setDialog);
  const choose = async (id: string) => {
    if (id === running) return;
    setRunning(id);
    const answer = await ask({ call: "act", ...of, path: [id] });
    setRunning("");
    if (answer.error) toast(reason(answer.error));
    else if (answer.dialog?.live && !answer.path?.length) setDialog(answer.dialog);
    else show({ of, path: [] }, answer);
  };
  return (
    <aside class="chair" aria-label={t("ChairPanel")}>
      <div class="bar">
        <h2>{t("ChairPanel")}</h2>
        <IconButton icon="close" label={t("Close")} onClick={() => setOpen(false)} />
      </div>
      <div class="scrolls">{dialog && <Items dialog={dialog} choose={choose} />}</div>
    </aside>
  );
}
