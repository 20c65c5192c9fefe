import { useState } from "preact/hooks";
import { recipeBook } from "../api/clients";
import type { FieldProblem } from "../api/failures";
import { declared } from "../api/objects";
import { to } from "../app/route";
import { useAgents } from "../change/agents";
import { ChoiceField, Findings, TextField } from "../change/Field";
import { Review } from "../change/Review";
import { useCheck, type Draft } from "../change/useCheck";
import { useDraft } from "../change/useDraft";
import { PageHeading, Panel, Reading } from "../components/Page";
import type { Field, Recipe, Values } from "./recipe";
import { recipes } from "./recipes";

/** What to add: one of the things that people build first, or anything by its agent or as YAML. */
export function WizardPage({ name }: { name: string }) {
  const recipe = Object.hasOwn(recipes, name) ? recipes[name] : undefined;
  if (!declared.value) return <Reading />;
  return recipe ? (
    <Steps recipe={recipe} />
  ) : (
    <>
      <PageHeading title="Add a resource" />
      <ul class="choices">
        {Object.entries(recipes).map(([key, { title, summary }]) => (
          <Choice key={key} address={to("add", key)} title={title} summary={summary} />
        ))}
        <Choice address={to("new")} title="Any other resource" summary="A form with the parameters of the agent that you choose." />
        <Choice address={to("yaml")} title="YAML" summary="Objects of any kind, as mkctl apply takes them." />
      </ul>
    </>
  );
}

const Choice = ({ address, title, summary }: { address: string; title: string; summary: string }) => (
  <li>
    <a href={address}>{title}</a>
    <p class="faint">{summary}</p>
  </li>
);

async function expand({ request, missing }: Recipe, values: Values, signal: AbortSignal): Promise<Draft & { notes: string[] }> {
  const { objects, mistakes, notes } = await recipeBook.expand({ recipe: request(values) }, { signal });
  const refused = mistakes.map(({ field, message, details }) => ({ about: "", path: field, text: [message, ...details].join(". ") }));
  // The cluster reports a missing driver for some recipes only, and would plan the starts of the others.
  const lacking = (missing?.(values) ?? []).map((advice) => ({
    about: "",
    path: "",
    text: `It could not start without a driver. ${advice}`,
  }));
  return { objects, notes, problems: refused.length > 0 ? refused : lacking };
}

function Steps({ recipe }: { recipe: Recipe }) {
  const { title, summary, fields, needs } = recipe;
  const draft = useDraft<{ typed: Values }>(() => ({
    typed: Object.fromEntries(fields.map((field) => [field.name, field.initial?.() ?? ""])),
  }));
  const { typed, known } = draft.value;
  const [isDone, setDone] = useState(false);
  const asked = fields.filter(({ when }) => when?.(typed) ?? true);
  const values: Values = Object.fromEntries(asked.map(({ name }) => [name, typed[name]!.trim()]).filter(([, value]) => value));
  const isFilled = asked.every(({ name, optional }) => optional || values[name]);
  const missing = recipe.missing?.(values) ?? [];
  const key = isFilled && !isDone ? JSON.stringify([values, missing]) : "";
  const [noted, setNoted] = useState({ key: "", notes: [] as string[] });
  const check = useCheck(key, known, async (signal) => {
    const { notes, ...expanded } = await expand(recipe, values, signal);
    setNoted({ key, notes });
    return expanded;
  });
  const notes = noted.key === key ? noted.notes : [];
  const agents = useAgents();
  if (isDone) return <Done recipe={recipe} values={values} />;
  const byField = (all: readonly FieldProblem[]) =>
    asked.flatMap((field) =>
      all
        .filter((one) => isAt(one, field, values))
        .slice(0, 1)
        .map((one) => ({ ...one, path: field.name })),
    );
  return (
    <div class="form">
      <PageHeading title={title}>{summary}</PageHeading>
      <div class="halves">
        <div>
          <Findings.Provider value={{ problems: byField(check.problems), warnings: byField(check.warnings) }}>
            <Panel title="What it is">
              {asked.map((field) => (
                <WizardField
                  key={field.name}
                  field={field}
                  value={typed[field.name]!}
                  known={agents}
                  onChange={(value) => draft.update({ typed: { ...typed, [field.name]: value } })}
                />
              ))}
            </Panel>
          </Findings.Provider>
          {notes.length > 0 && (
            <Panel title="What to know first">
              <ul>
                {[...new Set(notes)].map((note) => (
                  <li key={note}>{note}</li>
                ))}
              </ul>
            </Panel>
          )}
          <Panel title="What it needs">
            <ul>
              {[...missing, ...needs(values)].map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          </Panel>
        </div>
        <div class="aside">
          <Review
            check={check}
            draft={draft}
            merge={(now) => draft.update({ known: now })}
            isShown={(one) => asked.some((field) => isAt(one, field, values))}
            label={recipe.button ?? `Create ${values.name || "it"}`}
            back={to("add")}
            done={() => setDone(true)}
          >
            {!isFilled && <p class="faint">Fill in all fields to see what the cluster will do.</p>}
          </Review>
        </div>
      </div>
    </div>
  );
}

function Done({ recipe: { result, done }, values }: { recipe: Recipe; values: Values }) {
  const [kind, name] = result(values);
  return (
    <>
      <PageHeading title={done?.(values) ?? `${name} is created`} />
      <div class="actions">
        <a class="button main" href={to(kind, name)}>
          Show {name}
        </a>
      </div>
    </>
  );
}

/** Whether a problem is about what a field fills; that of a name is about every part. */
function isAt({ about, path }: FieldProblem, { name, also, fills }: Field, values: Values): boolean {
  if (!about) return path === name || path === also;
  if (path === "metadata.name") return name === "name";
  return fills !== undefined && `${about} ${path}`.startsWith(fills(values));
}

function WizardField({
  field: { name, label, help, placeholder, options, optional, agents, isLong, isSecret },
  value,
  known,
  onChange,
}: {
  field: Field;
  value: string;
  known: readonly string[];
  onChange: (value: string) => void;
}) {
  const shared = { path: name, label, help, value };
  return options ? (
    <ChoiceField {...shared} options={options()} onChange={onChange} />
  ) : (
    <TextField
      {...shared}
      placeholder={placeholder ?? (optional ? "none" : undefined)}
      isLong={isLong}
      isSecret={isSecret}
      onChange={onChange}
      suggestions={agents && known.filter((one) => agents.some((begin) => one.startsWith(begin)))}
    />
  );
}
