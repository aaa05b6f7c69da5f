// The text field above a list that can be searched.
import { reason } from "../model/state";
import type { Answer } from "../protocol";
import { t } from "../words";

interface FieldProps {
  label: string;
  /** The placeholder text, if the label is too long to serve as one. */
  hint?: string;
  text: string;
  setText: (text: string) => void;
  answer?: Answer;
  found: number;
  focus?: boolean;
}

export const SearchField = ({ label, hint, text, setText, answer, found, focus }: FieldProps) => (
  <div class="search">
    <input
      type="search"
      dir="auto"
      aria-label={label}
      placeholder={hint ?? label}
      data-focus={focus}
      value={text}
      onInput={(event) => setText(event.currentTarget.value)}
    />
    <p class="muted" role="status">
      {answer?.error ? reason(answer.error) : answer && (answer.text || (found === 0 && t("Nothing")))}
    </p>
  </div>
);
