// The header menu of a conversation and of the conversation list.
import { useEffect, useState } from "preact/hooks";
import { anywhere, enterAs, forget } from "../model/link";
import { onEachUpdate, state, update } from "../model/state";
import { act } from "../model/view";
import { line } from "../net/calls";
import { t } from "../words";
import { confirmBrowser } from "./claim";
import { Installers, useInstallers } from "./installers";
import { invite, later, openMenu, withLater } from "./lazy";
import { Members } from "./members";
import { NotifyChoices, offerMailbox } from "./notify";
import { allowPreviews, wantsPreviews } from "./preview";
import { Choice, confirm, openSheet, type Point, Prompt, Sheet } from "./sheet";

function rename() {
  openSheet(<Prompt title={t("PageRename")} label={t("YourName")} button={t("Save")} value={state.name} submit={enterAs} />);
}

const askToForget = () => confirm(t("PageForget"), t("PageForgetSure", { Name: state.name }), t("PageForget"), forget);

const servingHost = () => state.head.host || state.host;

/** The header menu. If `general` is set, it omits the items for the open room. */
export function MainMenu({ at, general }: { at: Point; general?: boolean }) {
  const { head, door } = state;
  const room = general ? undefined : head.room;
  const [host, setHost] = useState(servingHost);
  useEffect(() => onEachUpdate(() => setHost(servingHost())), []);
  const previews = wantsPreviews();
  const installers = useInstallers(true);
  const offer = () =>
    openSheet(
      <Sheet title={t("PageInstall")}>
        <Installers list={installers} />
      </Sheet>,
    );
  const leave = (room: string, label: string) =>
    confirm(
      label,
      head.leaveAbout ?? t("LeaveSure", { Room: head.title }),
      label,
      async () => (await act({ call: "leave", room })) && update({ listing: true }),
    );
  return (
    <Sheet title={t("PageMenu")} at={at}>
      {installers.length > 0 && <Choice icon="save" label={t("PageInstall")} run={offer} />}
      {room && door?.mine && <Choice icon="info" label={t("About")} run={() => openMenu({ menu: "room", room })} />}
      {room && head.chair && (
        <Choice icon="poll" label={t("ChairPanel")} run={() => withLater((views) => views.openPanel(room))} />
      )}
      {room && <Choice icon="people" label={t("Members")} run={() => openSheet(<Members room={room} />)} />}
      {room && door?.mine && head.mayInvite && (
        <>
          <Choice icon="link" label={t("Invite")} run={() => invite("invite", room)} />
          <Choice icon="phone" label={t("PagePhones")} run={() => invite("phones", room)} />
        </>
      )}
      {general &&
        line?.entered.menu?.map(
          (item) =>
            later && <later.Item key={item.id} item={item} choose={(id) => openMenu({ menu: "account" }, { path: [id] })} />,
        )}
      {general && !line && <p class="facts">{t("PageSettingsOff")}</p>}
      <Choice icon="edit" label={t("PageRename")} run={rename} />
      {anywhere() && <Choice icon="link" label={t("AnywhereMove")} run={() => offerMailbox()} />}
      {!door?.mine && <Choice icon="phone" label={t("ClaimConfirm")} run={confirmBrowser} />}
      {door?.mine && previews !== undefined && (
        <Choice
          icon="link"
          label={previews ? t("LinkPreviewsStop") : t("LinkPreviewsYes")}
          run={() => allowPreviews(!previews)}
        />
      )}
      <NotifyChoices />
      {room && door?.mine && head.leave && (
        <Choice icon="leave" label={head.leave} danger run={() => leave(room, head.leave ?? "")} />
      )}
      {!door?.mine && <Choice icon="leave" label={t("PageForget")} danger run={askToForget} />}
      <div class="facts">
        <p>
          {t("PageYouAre", { Name: state.name })} {!door?.mine && host && t("PageThrough", { Name: host })}
        </p>
      </div>
    </Sheet>
  );
}
