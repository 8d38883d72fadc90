/**
 * The differences between conflicting values as a list, from which the reader picks what the merged
 * value has.
 */
import { list } from "@vclock/toolkit/text";
import { Button, Check } from "../../ui/controls.js";
import {
  BOTH,
  type Choice,
  LEFT_OUT,
  type Merge,
  pickOf,
  type Picks,
  picksLike,
} from "../../values/merge.js";

interface Props {
  readonly merge: Merge;
  /** What each of the merged values is called. */
  readonly names: readonly string[];
  readonly picks: Picks;
  readonly pick: (picks: Picks) => void;
  /**
   * Drops the text that the reader typed in place of these choices; `undefined` if there is none.
   */
  readonly chooseAgain: (() => void) | undefined;
}

export function MergeChoices({ merge, names, picks, pick, chooseAgain }: Props) {
  const { choices } = merge;
  const hasOptional = choices.some(({ options }) => options.length === 1);
  if (chooseAgain !== undefined) {
    return (
      <div class="row">
        <span class="small faint">You have edited the merged value.</span>
        <Button look="low" onClick={chooseAgain}>
          Discard my changes and choose again
        </Button>
      </div>
    );
  }
  return (
    <fieldset class="choices stack">
      <legend>
        {hasOptional
          ? "Keep what is ticked, and leave out the rest"
          : "Choose what the merged value has"}
      </legend>
      <ul class="plain">
        {choices.map((choice, at) => (
          <li key={at}>
            <Pick
              choice={choice}
              names={names}
              at={at}
              picked={pickOf(merge, at, picks)}
              pick={(option) => pick(new Map([...picks, [at, option]]))}
            />
          </li>
        ))}
      </ul>
      {choices.length < 2 ? null : (
        <div class="row small">
          {hasOptional ? (
            <Button look="low" onClick={() => pick(new Map())}>
              Start over
            </Button>
          ) : null}
          {names.map((name, owner) => (
            <Button key={owner} look="low" onClick={() => pick(picksLike(merge, owner))}>
              All as in {name}
            </Button>
          ))}
        </div>
      )}
    </fieldset>
  );
}

interface PickProps {
  readonly choice: Choice;
  readonly names: readonly string[];
  readonly at: number;
  readonly picked: number | undefined;
  readonly pick: (option: number) => void;
}

function Pick({ choice, names, at, picked, pick }: PickProps) {
  const { path, options, isMoved, areItems } = choice;
  const [only, ...others] = options;
  const namesOf = (owners: readonly number[]) => list(owners.map((owner) => names[owner] ?? ""));
  if (only !== undefined && others.length === 0) {
    return (
      <Check
        class="pick"
        checked={picked !== LEFT_OUT}
        change={(isOn) => pick(isOn ? 0 : LEFT_OUT)}
      >
        <Content path={path} text={only.text} />
        <span class="small faint">
          {isMoved ? "at this place" : "only"} in {namesOf(only.owners)}
        </span>
      </Check>
    );
  }
  const radio = (option: number) => (
    <input
      type="radio"
      name={`choice-${at}`}
      checked={picked === option}
      onChange={() => pick(option)}
    />
  );
  return (
    <fieldset class="either">
      <legend>{path === "" ? "Choose one" : <code>{path}</code>}</legend>
      {options.map(({ text, owners }, option) => (
        <label key={option} class="pick">
          {radio(option)}
          <Content path="" text={text} />
          <span class="small faint">in {namesOf(owners)}</span>
        </label>
      ))}
      {areItems ? (
        <label class="pick">
          {radio(BOTH)}
          <span>both</span>
        </label>
      ) : null}
    </fieldset>
  );
}

function Content({ path, text }: { path: string; text: string }) {
  return (
    <code>
      {path === "" ? "" : `${path}: `}
      {text === "" ? "(empty line)" : text}
    </code>
  );
}
