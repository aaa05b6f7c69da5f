// The members of a room.
import { useEffect, useState } from "preact/hooks";
import { onEachUpdate, state } from "../model/state";
import { act } from "../model/view";
import type { Member } from "../protocol";
import { t } from "../words";
import { Avatar } from "./face";
import { IconButton } from "./icons";
import { SearchField, useAnswer } from "./search";
import { confirm, Sheet } from "./sheet";

export function Members({ room }: { room: string }) {
  const [text, setText] = useState("");
  const [version, setVersion] = useState(state.membersVersion);
  useEffect(() => onEachUpdate(() => setVersion(state.membersVersion)), []);
  const answer = useAnswer({ call: "members", room, text, watch: true }, version);
  const members = answer?.members ?? [];
  const remove = ({ key, title, removeAbout = "" }: Member) => {
    const blanks = { Name: title, Room: state.head.title };
    confirm(t("RemoveTitle", blanks), removeAbout, t("Remove"), () => act({ call: "remove", room, key }));
  };
  return (
    <Sheet title={t("Members")} kind="tall">
      <SearchField label={t("Search")} text={text} setText={setText} answer={answer} found={members.length} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys must be able to scroll it */}
      <ul class="scrolls" tabIndex={0} aria-label={t("Members")}>
        {members.map((member) => (
          <li key={member.key} class="entry">
            <span class={member.online ? "online" : ""}>
              <Avatar face={member.face} room={room} />
            </span>
            <span class="lines">
              <span class="split">
                <bdi>{member.title}</bdi>
                <small>{member.note}</small>
              </span>
              <small class="wraps">{member.below}</small>
            </span>
            {member.mayRemove && (
              <IconButton icon="trash" label={`${t("Remove")}: ${member.title}`} onClick={() => remove(member)} />
            )}
          </li>
        ))}
      </ul>
    </Sheet>
  );
}
