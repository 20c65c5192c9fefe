import { useState } from "preact/hooks";
import { ObjectMetaSchema } from "../../generated/microkernel/v1/object_pb.js";
import { changed, createOnly } from "../api/change";
import type { FieldProblem } from "../api/failures";
import { declared } from "../api/objects";
import { Missing } from "../app/Missing";
import { go, to } from "../app/route";
import { kinds } from "../manifest/forms";
import { helpOnField, helpOnMessage, wordsOf } from "../manifest/help";
import { merged } from "../manifest/merge";
import { fieldsIn, withField, writtenOf, type Fields } from "../manifest/tree";
import { PageHeading, Panel, Reading } from "../components/Page";
import { YamlBeside, type TypedYaml } from "../yaml/YamlBeside";
import { useAgent, useAgents } from "./agents";
import { ChoiceField, Findings, hasPlace, TextField } from "./Field";
import { kindForms } from "./kinds";
import { MapField } from "./MapField";
import { MessageFields } from "./MessageFields";
import { missingOf, Parameters } from "./Parameters";
import { Review } from "./Review";
import { withoutSecrets } from "./secrets";
import { readManifests, useCheck, type Draft } from "./useCheck";
import { useDraft } from "./useDraft";

interface Subject {
  kind: string;
  /** Empty for a new one. */
  name: string;
  /** What a new one begins with. */
  hint: string;
}

/** Declares an object of any kind, or changes one. */
export function FormPage(subject: Subject) {
  const { kind, name } = subject;
  const [isThere, setThere] = useState<boolean>();
  if (!declared.value) return <Reading />;
  // A cluster that has only defaults has no object. The form stays when somebody else deletes its object.
  if (isThere === undefined) setThere(kindForms.has(kind) && (!name || kind === "Cluster" || declared.value.has(`${kind}/${name}`)));
  if (isThere === undefined) return <Reading />;
  return isThere ? <Form {...subject} /> : <Missing what={`${kind} ${name}`.trim()} />;
}

interface Input {
  typed: Fields;
  /** What a new object is made a part of. */
  joined: string;
  yaml?: TypedYaml | undefined;
}

function Form({ kind, name: oldName, hint }: Subject) {
  const { home, begin, suggest, agents, joins } = kindForms.get(kind)!;
  const type = kinds.get(kind)!.message!;
  const oldTitle = `${kind}/${oldName}`;
  const input = useDraft<Input>(() => {
    const stored = declared.value!.get(oldTitle);
    return {
      typed: stored ? writtenOf(stored) : { kind, metadata: { name: oldName }, spec: begin?.(hint) ?? {} },
      joined: oldName ? "" : (joins?.begin(hint) ?? ""),
    };
  });
  const { typed, joined, yaml, known } = input.value;
  const before = known.get(oldTitle);
  const setTyped = (next: Fields) => input.update({ typed: next });
  const [isWriting, setWriting] = useState(yaml !== undefined);
  const [isUnread, setUnread] = useState(false);
  const [metadata, spec] = [fieldsIn(typed.metadata), fieldsIn(typed.spec)];
  const setMetadata = (next: Fields) => setTyped({ ...typed, metadata: next });
  const setSpec = (next: Fields) => setTyped({ ...typed, spec: next });
  const suggested = suggest?.(spec, joined) ?? "";
  const name = `${metadata.name ?? ""}`.trim() || suggested;
  const title = `${kind}/${name}`;
  const agentName = `${spec.agent ?? ""}`;
  const agent = useAgent(agents && agentName ? `${agents === "fencing" ? "fence:" : ""}${agentName}` : "");
  const { manifest, secrets, restore } = withoutSecrets({ ...typed, metadata: { ...metadata, name } }, name, known);

  async function draft(signal: AbortSignal): Promise<Draft> {
    const read = await readManifests(JSON.stringify(manifest), signal);
    const own = [
      ...(!oldName && declared.value?.has(title)
        ? [{ path: "metadata.name", text: `A ${wordsOf(kind).toLowerCase()} of this name exists already.` }]
        : []),
      ...missingOf(agent.value, spec).map((one) => ({ path: `spec.parameters.${one}`, text: "It is needed." })),
      ...(read.problems ?? []).map(({ path, text }) => ({ path, text })),
    ];
    const objects = read.objects.map((one) =>
      changed(one, (copy) => void (copy.metadata!.revision = before?.metadata?.revision ?? createOnly)),
    );
    return {
      objects: [...secrets, ...objects, ...(joined ? joins!.objects(name, joined) : [])],
      problems: own.map((one) => ({ about: title, ...one })),
    };
  }

  const isYamlAhead = isWriting && isUnread;
  const isReady = name && !isYamlAhead && (!agents || agent.value || agent.failure);
  const check = useCheck(isReady ? JSON.stringify([typed, manifest, joined]) : "", known, draft);
  const isOwn = ({ about }: FieldProblem) => about === title;
  const noun = wordsOf(kind).toLowerCase();

  function toggleYaml(): void {
    if (yaml) input.update({ yaml: undefined });
    setWriting(!isWriting);
  }

  return (
    <div class={isWriting ? "form wide" : "form"}>
      <div class="heading">
        <PageHeading title={!oldName ? `New ${noun}` : kind === "Cluster" ? "Cluster settings" : `Edit ${oldName}`}>
          {helpOnMessage(type).split(/(?<=\.) /)[0]}
        </PageHeading>
        {kind !== "Secret" && (
          <button type="button" aria-pressed={isWriting} onClick={toggleYaml}>
            {isYamlAhead ? "Discard the unfinished YAML" : "YAML beside the form"}
          </button>
        )}
      </div>
      <div class="halves">
        <Findings.Provider value={{ problems: check.problems.filter(isOwn), warnings: check.warnings.filter(isOwn) }}>
          {/* A change of the form would replace YAML that it has not taken over. */}
          <fieldset disabled={isYamlAhead}>
            {(!oldName || agents) && (
              <Panel title="What it is">
                {!oldName && (
                  <TextField
                    path="metadata.name"
                    label="Name"
                    value={`${metadata.name ?? ""}`}
                    placeholder={suggested}
                    help={suggest && "If you leave this empty, a name is generated."}
                    onChange={(next) => setMetadata({ ...metadata, name: next })}
                  />
                )}
                {agents && (
                  <AgentField
                    use={agents}
                    value={agentName}
                    summary={agent.value?.summary}
                    onChange={(next) => setSpec(withField(spec, "agent", next || undefined))}
                  />
                )}
                {!oldName && joins && (
                  <ChoiceField
                    path="joins"
                    label={joins.label}
                    value={joined}
                    options={joins.options()}
                    onChange={(next) => input.update({ joined: next })}
                  />
                )}
              </Panel>
            )}
            {agents && agentName && (
              <Panel title="Parameters">
                {agent.value || agent.failure ? (
                  <Parameters key={agentName} agent={agent.value} spec={spec} onChange={setSpec} />
                ) : (
                  <Reading />
                )}
              </Panel>
            )}
            <Panel title="Settings">
              <MessageFields
                type={type}
                path="spec"
                value={spec}
                onChange={setSpec}
                without={agents ? ["agent", "parameters", "secretParameters"] : ["id"]}
              />
            </Panel>
            <Panel title="Notes">
              <NoteFields metadata={metadata} onChange={setMetadata} />
            </Panel>
          </fieldset>
        </Findings.Provider>
        <div class="aside">
          {isWriting && (
            <YamlBeside
              manifest={manifest}
              fixedName={oldName}
              typed={yaml}
              onTyped={(next) => input.update({ yaml: next })}
              onChange={(next) => setTyped(restore(next))}
              onUnread={setUnread}
            />
          )}
          <Review
            check={check}
            draft={input}
            merge={(now) => input.update({ typed: merged(typed, before, now.get(oldTitle)), known: now })}
            isShown={(one) => isOwn(one) && hasPlace(one.path)}
            label={oldName ? "Apply" : `Create ${name || "it"}`}
            back={to(...home(oldName))}
            done={() => go(...home(name))}
          >
            {check.objects.length + check.problems.length === 0 && (
              <p class="faint">
                {isReady ? "Checking …" : `${isYamlAhead ? "Finish the YAML" : "Fill in the form"} to see what the cluster will do.`}
              </p>
            )}
          </Review>
        </div>
      </div>
    </div>
  );
}

const agentHelp = {
  resources:
    "The program that starts and stops the resource, such as ocf:heartbeat:IPaddr2 for an address or systemd:NAME for a unit. Type part of a name to search.",
  fencing: "Most BMCs support IPMI, for which the agent is fence_ipmilan. The agents are in the package fence-agents.",
};

const AgentField = ({
  use,
  value,
  summary,
  onChange,
}: {
  use: keyof typeof agentHelp;
  value: string;
  summary: string | undefined;
  onChange: (value: string) => void;
}) => (
  <TextField
    path="spec.agent"
    label="Agent"
    value={value}
    help={summary || agentHelp[use]}
    onChange={(next) => onChange(next.trim())}
    suggestions={useAgents(use).map((one) => one.replace(/^fence:/, ""))}
  />
);

function NoteFields({ metadata, onChange }: { metadata: Fields; onChange: (metadata: Fields) => void }) {
  const annotations = fieldsIn(metadata.annotations);
  return (
    <>
      <TextField
        path="metadata.annotations.description"
        label="Description"
        value={`${annotations.description ?? ""}`}
        onChange={(next) => onChange({ ...metadata, annotations: withField(annotations, "description", next || undefined) })}
      />
      <MapField
        path="metadata.labels"
        label="Labels"
        help={helpOnField(ObjectMetaSchema.field.labels)}
        of="texts"
        value={fieldsIn(metadata.labels)}
        onChange={(next) => onChange(withField(metadata, "labels", next))}
      />
    </>
  );
}
