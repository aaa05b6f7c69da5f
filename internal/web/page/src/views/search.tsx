// Message search, and the components that other searches reuse.
import { useEffect, useState } from "preact/hooks";
import type { Call } from "../call";
import { state } from "../model/state";
import { act, go } from "../model/view";
import { ask } from "../net/calls";
import type { Answer, Hit } from "../protocol";
import { t } from "../words";
import { Avatar } from "./face";
import { SearchField } from "./searchfield";
import { closeSheet, Sheet } from "./sheet";
import { Spans } from "./text";

const pauseMs = 120;

/** Makes a debounced call, and repeats it when `version` changes. Returns the previous answer until the next arrives. */
export function useAnswer(call?: Call, version?: number): Answer | undefined {
  const [answer, setAnswer] = useState<Answer>();
  useEffect(() => {
    if (!call) return setAnswer(undefined);
    let current = true;
    const timer = setTimeout(() => ask(call).then((got) => current && setAnswer(got)), answer ? pauseMs : 0);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [JSON.stringify(call), state.online, version]);
  return call && answer;
}

/** Shows search results, with a button that loads older ones. */
export function Hits({ call, answer }: { call?: Call & { call: "search" }; answer?: Answer }) {
  const [more, setMore] = useState<{ of?: Answer; pages: Answer[] }>();
  const pages = answer ? [answer, ...(more?.of === answer ? more.pages : [])] : [];
  const hits = pages.flatMap((page) => page.hits ?? []);
  const before = pages[pages.length - 1]?.before;
  const older = async () => {
    const page = call && (await act({ ...call, before }));
    if (page) setMore({ of: answer, pages: [...pages.slice(1), page] });
  };
  const show = ({ room, key }: Hit) => {
    closeSheet();
    go(room, key);
  };
  return (
    <>
      {hits.map((hit) => (
        <li key={hit.room + hit.key}>
          <button type="button" class="entry" onClick={() => show(hit)}>
            <Avatar face={hit.face} room={hit.room} />
            <span class="lines">
              <span class="split">
                <bdi>{hit.title}</bdi>
                <small>{hit.clock}</small>
              </span>
              <bdi class="found">
                <Spans spans={hit.spans?.map((span) => ({ text: span.text, hit: span.hit }))} />
              </bdi>
            </span>
          </button>
        </li>
      ))}
      {before && (
        <li class="buttons">
          <button type="button" class="button grows" onClick={older}>
            {t("PageMoreHits")}
          </button>
        </li>
      )}
    </>
  );
}

export function Search({ room }: { room: string }) {
  const [text, setText] = useState("");
  const call = text.trim() ? ({ call: "search", room, text } as const) : undefined;
  const answer = useAnswer(call);
  const hits = answer?.hits ?? [];
  return (
    <Sheet title={t("Search")} kind="tall">
      <SearchField label={t("SearchHint")} text={text} setText={setText} answer={answer} found={hits.length} focus />
      <ul class="scrolls">
        <Hits call={call} answer={answer} />
      </ul>
    </Sheet>
  );
}
