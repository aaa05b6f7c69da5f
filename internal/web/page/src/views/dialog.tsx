// The owner's menus and dialogs. The node describes them, and this file draws them and sends back what was chosen.
import { Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Subject } from "../call";
import { panelShown } from "../model/panel";
import { onEachUpdate, reason, state, toast } from "../model/state";
import { reveal } from "../model/view";
import { ask } from "../net/calls";
import { download } from "../net/transfer";
import type { Answer, Dialog, Field, MenuItem } from "../protocol";
import { t } from "../words";
import { copy } from "./copy";
import { Icon, IconButton } from "./icons";
import { QR } from "./qr";
import { saveFile } from "./save";
import { SearchField } from "./searchfield";
import { closeSheet, openSheet, type Point, Sheet } from "./sheet";

/** A list with more options than this gets a search field. */
const fewOptions = 8;
/** The number of options that are drawn, apart from the chosen ones. The search field finds the rest. */
const maxOptions = 100;
/** How long a live list waits before it reloads, in ms, so that a burst of votes causes few calls. */
const reloadPause = 200;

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

/** Shows the answer to an action. The chair's panel needs no dialog while it is beside the conversation. */
export function show(way: Way, { dialog, path = [], room, text }: Answer) {
  if (way.of.menu === "meeting" && dialog?.live && !path.length && panelShown()) dialog = undefined;
  if (room) reveal(room);
  if (text) toast(text);
  if (dialog) openSheet(<DialogView way={{ ...way, path }} first={dialog} />);
  else closeSheet();
}

/** Loads a live list now, and again whenever the node reports that it may be stale. */
export function useLive({ of, path }: Way, live: boolean | undefined, use: (dialog: Dialog) => void) {
  const [first] = useState(state.membersVersion);
  const [version, setVersion] = useState(first);
  useEffect(() => onEachUpdate(() => setVersion(state.membersVersion)), []);
  useEffect(() => {
    const load = () => live && ask({ call: "act", ...of, path }).then((got) => got.dialog && use(got.dialog));
    const timer = setTimeout(load, version === first ? 0 : reloadPause);
    return () => clearTimeout(timer);
  }, [version, state.online]);
}

/** The largest file in a form. Matches `MaxFileBytes` in internal/view/action. */
const maxFileBytes = 256 << 10;

/** Returns the content of a file in base64. It is empty if the file cannot be read, or if none was chosen. */
async function encoded(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => []));
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

async function valuesOf(form: FormData, fields: Field[]): Promise<Record<string, string[]>> {
  const values: Record<string, string[]> = {};
  for (const { id } of fields) {
    values[id] = await Promise.all(form.getAll(id).map((value) => (value instanceof File ? encoded(value) : value)));
  }
  return values;
}

function DialogView({ way, first }: { way: Way; first: Dialog }) {
  const [dialog, setDialog] = useState(first);
  const [status, setStatus] = useState<{ busy?: boolean; error?: string }>({});
  const { title, text, code, steps, notes, fields, submit, live } = dialog;
  const { of, path, back, at } = way;
  useLive(way, live, setDialog);

  const choose = async (id: string, form?: FormData) => {
    if (status.busy) return;
    const { sheet } = state;
    const tooLarge = form && [...form.values()].some((value) => value instanceof File && value.size > maxFileBytes);
    if (tooLarge) return setStatus({ error: t("WebTooLarge", { Size: `${maxFileBytes >> 10} KiB` }) });
    setStatus({ busy: true });
    const values = form && (await valuesOf(form, fields ?? []));
    const answer = await ask({ call: "act", ...of, path: [...path, id], values });
    const backup = answer.backup ? await download({ as: "backup", id: answer.backup }, new AbortController().signal) : undefined;
    const error = answer.error ?? (backup instanceof File ? undefined : backup);
    setStatus({ error: error && reason(error) });
    const depth = answer.path?.length ?? 0;
    if (state.sheet !== sheet) {
      if (error || answer.text) toast(error ? reason(error) : (answer.text ?? ""));
    } else if (error) return;
    else if (live && answer.dialog?.live && depth === path.length) setDialog(answer.dialog);
    else if (depth < path.length && answer.dialog)
      show({ of, path, back: depth && of.menu === "meeting" ? () => openMenu(of) : undefined }, answer);
    else show({ of, path, back: depth > path.length || live ? () => openMenu(of, way) : back }, answer);
    if (backup instanceof File) saveFile(backup, backup.name); // last, because its warning must replace the notice
  };
  const [edited, setEdited] = useState<FormData>();
  const onInput = (event: Event) => {
    if (status.error) setStatus({});
    if (fields?.some((field) => field.needs)) setEdited(new FormData(event.currentTarget as HTMLFormElement));
  };
  /** Whether a field is shown: the field that it needs must be ticked, or have the given option. */
  const applies = ({ needs, needs_key = "on" }: Field) => {
    const needed = fields?.find((field) => field.id === needs);
    const initial = needed?.options?.find((option) => option.on)?.id ?? needed?.value;
    return !needed || (edited ? edited.get(needed.id) : initial) === needs_key;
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
      <Items dialog={dialog} choose={choose} />
      <form onSubmit={onSubmit} onInput={onInput} aria-busy={status.busy}>
        {fields?.map((field, i) => (
          <div key={field.id} style={{ display: applies(field) ? "contents" : "none" }}>
            <Input field={field} focus={i === 0} />
          </div>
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

const matches = ({ label }: MenuItem, text: string) => label.toLowerCase().includes(text.trim().toLowerCase());

/** The items of a dialog, with their headings. A switch and the main button keep the focus when their action changes. */
export function Items({ dialog: { items = [], search, oneOf }, choose }: { dialog: Dialog; choose: (id: string) => unknown }) {
  const [text, setText] = useState("");
  const found = items.filter((item) => matches(item, text));
  return (
    <>
      {(search || text) && <SearchField label={t("Search")} text={text} setText={setText} found={found.length} />}
      {found.map((item, i) => (
        <Fragment key={item.on !== undefined && !oneOf ? item.label : (!item.primary && item.id) || i}>
          {item.heading && <h3 class="section">{item.heading}</h3>}
          <div class="menuline">
            <Item item={item} choose={choose} radio={oneOf} />
            {item.more && (
              <IconButton icon="more" label={`${t("PageMenu")}: ${item.label}`} onClick={() => choose(item.more ?? "")} />
            )}
          </div>
        </Fragment>
      ))}
    </>
  );
}

/** A line of a menu: a button, a switch, a radio button, or only text if it has no id. */
export function Item({ item, choose, radio }: { item: MenuItem; radio?: boolean; choose: (id: string) => unknown }) {
  const { id, icon, label, below, danger, on } = item;
  const content = (
    <>
      {icon && <Icon name={icon} />}
      <Lines label={label} below={below} />
      {on !== undefined && <span class={radio ? "mark" : "switch"}>{radio && on && <Icon name="tick" />}</span>}
    </>
  );
  if (!id) return <div class="choice plain">{content}</div>;
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: aria-checked is set only together with the role
    <button
      type="button"
      class={danger ? "choice danger" : item.primary ? "choice primary" : "choice"}
      role={on === undefined ? undefined : radio ? "radio" : "switch"}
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
  if (kind === "hidden") return <input hidden name={id} value={value} />;
  if (kind === "file") {
    return (
      <label>
        {label}
        <input
          type="file"
          name={id}
          onChange={(event) => event.currentTarget.form?.querySelector<HTMLElement>("[type=submit]")?.click()}
        />
      </label>
    );
  }
  if (kind === "checkbox") {
    return (
      <label class="pick">
        <input type="checkbox" name={id} defaultChecked={!!value} />
        <Lines label={label} below={about} />
      </label>
    );
  }
  if (kind === "lines") {
    return (
      <label>
        {label}
        <textarea name={id} dir="auto" data-focus={focus || undefined} defaultValue={value} />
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
  const [chosen, setChosen] = useState(options.filter((option) => option.on));
  const found = options.filter((option) => matches(option, text)).slice(0, maxOptions);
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
              onInput={() => toggle(option)}
            />
            <Lines label={option.label} below={option.below} />
          </label>
        ))}
      </div>
    </fieldset>
  );
}
