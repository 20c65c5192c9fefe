import { useState } from "preact/hooks";
import { ChoiceField, TextField, type Labelled } from "./Field";

const strict = ["", "INFINITY", "-INFINITY"];

/** How strict a constraint is: a must, a ban, or a preference with its number. */
export function ScoreField({ value, onChange, ...labelled }: Labelled & { value: string; onChange: (value: string) => void }) {
  // The number stays in sight while it is typed again.
  const [isTyping, setTyping] = useState(false);
  const isNumber = isTyping || !strict.includes(value);
  const choose = (next: string) => {
    setTyping(false);
    onChange(next === "number" ? "100" : next);
  };
  return (
    <>
      <ChoiceField
        path={isNumber ? `${labelled.path}-strength` : labelled.path}
        label="How strict"
        value={isNumber ? "number" : value}
        onChange={choose}
        options={[
          ["", "Choose …"],
          ["INFINITY", "Always"],
          ["-INFINITY", "Never"],
          ["number", "A preference"],
        ]}
      />
      {isNumber && (
        <TextField
          path={labelled.path}
          label={labelled.label}
          value={value}
          help="A positive score prefers, and a negative score avoids. It competes with stickiness, which is 100 by default."
          onChange={(next) => {
            setTyping(true);
            onChange(next);
          }}
        />
      )}
    </>
  );
}
