// The owner's menus and dialogs. The node describes them, and this file draws them and sends back what was chosen.
import { useEffect, useState } from "preact/hooks";
import { onEachUpdate, reason, state, toast } from "../model/state";
import { reveal } from "../model/view";
import { ask } from "../net/calls";
import { download } from "../net/transfer";
import type { Answer, Dialog, Field, MenuItem, Subject } from "../protocol";
import { t } from "../words";
import { copy } from "./copy";
import { Icon } from "./icons";
import { QR } from "./qr";
import { saveFile } from "./save";
import { SearchField } from "./searchfield";
import { closeSheet, openSheet, type Point, Sheet } from "./sheet";

/** A list with more options than this gets a search field. */
const fewOptions = 8;
/** The number of options that are drawn, apart from the chosen ones. The search field finds the rest. */
const maxOptions = 100;

/** How a dialog was reached. `back` shows the dialog before it, and `at` makes it a menu at that point. */
interface Way {
  of: Subject;
  path: string[];
  back?: () => unknown;
  at?: Point;
}

/** Opens a menu of the node, or takes the action that `path` leads to. */
export async function openMenu(of: Subject, more?: Partial<Way>): Promise<void> {
  const way = { of, path: [], ...more };
  const { sheet } = state;
  const answer = await ask({ call: "act", ...of, path: way.path });
  if (answer.error) toast(reason(answer.error));
  else if (!state.sheet || state.sheet === sheet) show(way, answer);
}

function show(way: Way, { dialog, path = [], room, text }: Answer) {
  if (room) reveal(room);
  if (text) toast(text);
  if (dialog) openSheet(<DialogView way={{ ...way, path }} first={dialog} />);
  else closeSheet();
}

function DialogView({ way, first }: { way: Way; first: Dialog }) {
  const [dialog, setDialog] = useState(first);
  const [status, setStatus] = useState<{ busy?: boolean; error?: string }>({});
  const [version, setVersion] = useState(state.membersVersion);
  const { title, text, code, steps, notes, fields, items, submit, live } = dialog;
  const { of, path, back, at } = way;
  useEffect(() => onEachUpdate(() => setVersion(state.membersVersion)), []);
  useEffect(() => {
    if (live) void ask({ call: "act", ...of, path }).then((got) => got.dialog && setDialog(got.dialog));
  }, [version, state.online]);

  const choose = async (id: string, form?: FormData) => {
    if (status.busy) return;
    const { sheet } = state;
    const values = form && Object.fromEntries((fields ?? []).map((field) => [field.id, form.getAll(field.id) as string[]]));
    setStatus({ busy: true });
    const answer = await ask({ call: "act", ...of, path: [...path, id], values });
    const backup = answer.backup ? await download({ as: "backup", id: answer.backup }, new AbortController().signal) : undefined;
    const error = answer.error ?? (backup instanceof File ? undefined : backup);
    setStatus({ error: error && reason(error) });
    const depth = answer.path?.length ?? 0;
    if (state.sheet !== sheet) {
      if (error || answer.text) toast(error ? reason(error) : (answer.text ?? ""));
    } else if (error) return;
    else if (live && answer.dialog?.live && depth === path.length) setDialog(answer.dialog);
    else if (depth < path.length && answer.dialog) show({ of, path }, answer);
    else show({ of, path, back: depth > path.length || live ? () => openMenu(of, way) : back }, answer);
    if (backup instanceof File) saveFile(backup, backup.name); // last, because its warning must replace the notice
  };
  const onSubmit = (event: Event) => {
    event.preventDefault();
    void choose(submit?.id ?? "", new FormData(event.currentTarget as HTMLFormElement));
  };
  return (
    <Sheet title={title} at={at} back={back} kind={dialog.print ? "paper" : undefined}>
      {text && <p dir="auto">{text}</p>}
      {code?.qr && <QR lines={code.qr} small />}
      {steps && (
        <ol>
          {steps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
      )}
      {code?.lines && (
        <p class="typed">
          {code.caption}
          <code>{code.lines.join("\n")}</code>
        </p>
      )}
      {code?.copy && (
        <div class="buttons">
          {!code.lines && <input class="grows" readOnly aria-label={title} value={code.text} />}
          <button type="button" class="button" onClick={() => copy(code.text)}>
            {code.copy}
          </button>
          {code.open && (
            <a class="button primary" href={code.text} target="_blank" rel="noreferrer">
              {code.open}
            </a>
          )}
        </div>
      )}
      {notes?.map((note) => (
        <p key={note} class="facts" dir="auto">
          {note}
        </p>
      ))}
      {items?.map((item, i) => (
        <Item key={item.on === undefined ? (item.id ?? i) : item.label} item={item} choose={choose} />
      ))}
      <form onSubmit={onSubmit} onInput={() => status.error && setStatus({})} aria-busy={status.busy}>
        {fields?.map((field, i) => (
          <Input key={field.id} field={field} focus={i === 0} />
        ))}
        <p class="error" role="alert">
          {status.error}
        </p>
        {(submit || dialog.print) && (
          <div class="buttons">
            {status.busy && <span class="spinner" role="img" aria-label={t("TakesLong")} />}
            <button type="button" class="button" onClick={() => (back ?? closeSheet)()}>
              {t("Cancel")}
            </button>
            <button
              type={submit ? "submit" : "button"}
              class={submit?.danger ? "button danger" : "button primary"}
              onClick={submit ? undefined : () => print()}
            >
              {submit?.label ?? t("PhonesPrint")}
            </button>
          </div>
        )}
      </form>
    </Sheet>
  );
}

/** A line of a menu: a button, a switch, or only text if it has no id. */
export function Item({ item, choose }: { item: MenuItem; choose: (id: string) => unknown }) {
  const { id, icon, label, below, danger, on } = item;
  const content = (
    <>
      {icon && <Icon name={icon} />}
      <Lines label={label} below={below} />
      {on !== undefined && <span class="switch" />}
    </>
  );
  if (!id) return <div class="choice plain">{content}</div>;
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: aria-checked is set only together with the role
    <button
      type="button"
      class={danger ? "choice danger" : "choice"}
      role={on === undefined ? undefined : "switch"}
      aria-checked={on}
      onClick={() => choose(id)}
    >
      {content}
    </button>
  );
}

const Lines = ({ label, below }: Pick<MenuItem, "label" | "below">) => (
  <span class="lines">
    <bdi class="wraps">{label}</bdi>
    {below && <small class="wraps">{below}</small>}
  </span>
);

function Input({ field, focus }: { field: Field; focus: boolean }) {
  const { id, kind, label, about, value } = field;
  if (kind === "one" || kind === "many") return <Options field={field} />;
  if (kind === "checkbox") {
    return (
      <label class="pick">
        <input type="checkbox" name={id} defaultChecked={!!value} />
        <Lines label={label} below={about} />
      </label>
    );
  }
  return (
    <label>
      {label}
      <input
        // biome-ignore lint/suspicious/noExplicitAny: Preact's types need a literal here
        type={kind as any}
        name={id}
        dir="auto"
        data-focus={focus || undefined}
        autocomplete={kind === "password" ? "new-password" : "off"}
        placeholder={about}
        defaultValue={value}
      />
    </label>
  );
}

function Options({ field: { id, kind, label, options = [] } }: { field: Field }) {
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState<MenuItem[]>([]);
  const found = options.filter((option) => option.label.toLowerCase().includes(text.trim().toLowerCase())).slice(0, maxOptions);
  const toggle = (option: MenuItem) =>
    setChosen(chosen.includes(option) ? chosen.filter((o) => o !== option) : kind === "one" ? [option] : [...chosen, option]);
  return (
    <fieldset class="picks">
      <legend>{label}</legend>
      {options.length > fewOptions && <SearchField label={t("Search")} text={text} setText={setText} found={found.length} />}
      <div class="scrolls">
        {[...found, ...chosen.filter((option) => !found.includes(option))].map((option) => (
          <label key={option.id} class="pick">
            <input
              type={kind === "one" ? "radio" : "checkbox"}
              name={id}
              value={option.id}
              checked={chosen.includes(option)}
              onChange={() => toggle(option)}
            />
            <Lines label={option.label} below={option.below} />
          </label>
        ))}
      </div>
    </fieldset>
  );
}
