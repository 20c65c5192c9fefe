import { useState } from "preact/hooks";
import { AgentParameterType as Type, type AgentInfo, type AgentParameter } from "../../generated/microkernel/v1/agent_pb.js";
import { fieldsIn, withField, type Fields, type Tree } from "../manifest/tree";
import { Fold } from "../components/Page";
import { ChoiceField, TextField, useHasFindings } from "./Field";
import { MapField } from "./MapField";
import { SecretField } from "./SecretField";

/** What most fence devices need, in this order; their agents call all of it optional. */
const usualOfDevices = ["ip", "username", "password", "plug"];

/** Parameters of every fence agent that the cluster sets by itself, or that are for a shell. */
const ownOfDevices = ["action", "help", "version", "nodename"];

const isDevice = (agent: AgentInfo | undefined) => agent?.name.startsWith("fence:") ?? false;

/** Returns the parameters that a form has fields for. One that is given for single nodes, as "on.vapp1.address", is not needed. */
function fieldsOf(agent: AgentInfo | undefined, spec: Fields): AgentParameter[] {
  const isPerNode = (name: string) =>
    Object.keys(fieldsIn(spec.parameters)).some((key) => key.startsWith("on.") && key.endsWith(`.${name}`));
  const place = ({ name }: AgentParameter) => (isDevice(agent) && usualOfDevices.indexOf(name) + 1) || usualOfDevices.length + 1;
  // The levels of a fence device may give what the device does not.
  return (agent?.parameters ?? [])
    .filter(({ name, family }) => !family && !(isDevice(agent) && ownOfDevices.includes(name)))
    .map((one) => ({ ...one, required: one.required && !one.defaultValue && !isPerNode(one.name) && !isDevice(agent) }))
    .sort((one, other) => place(one) - place(other));
}

const isSet = (spec: Fields, name: string) => name in fieldsIn(spec.parameters) || name in fieldsIn(spec.secretParameters);

/** Returns the parameters that an agent needs and that have no value. */
export const missingOf = (agent: AgentInfo | undefined, spec: Fields) =>
  fieldsOf(agent, spec)
    .filter(({ name, required }) => required && !isSet(spec, name))
    .map(({ name }) => name);

const orNone = (fields: Fields) => (Object.keys(fields).length > 0 ? fields : undefined);

/** What an agent takes: first what is needed or set, the rest behind a line that unfolds. Without an agent they are names and values. */
export function Parameters({ agent, spec, onChange }: { agent: AgentInfo | undefined; spec: Fields; onChange: (spec: Fields) => void }) {
  const [atFirst] = useState(spec);
  const known = fieldsOf(agent, spec);
  const isShown = ({ name, required }: AgentParameter) =>
    required || isSet(atFirst, name) || (isDevice(agent) && usualOfDevices.includes(name));
  const rest = known.filter((one) => !isShown(one) && (!one.deprecated || isSet(spec, one.name)));
  const hasFindings = useHasFindings(rest.map(({ name }) => `spec.parameters.${name}`));
  // A secret in plain sight keeps its plain field, and a value from a Secret its reference.
  const mapOf = ({ name, secret }: AgentParameter) =>
    name in fieldsIn(spec.secretParameters) || (secret && !(name in fieldsIn(spec.parameters))) ? "secretParameters" : "parameters";
  const field = (parameter: AgentParameter) => {
    const map = mapOf(parameter);
    return (
      <ParameterField
        key={parameter.name}
        parameter={parameter}
        isSecret={map === "secretParameters"}
        value={fieldsIn(spec[map])[parameter.name]}
        onChange={(value) => onChange(withField(spec, map, orNone(withField(fieldsIn(spec[map]), parameter.name, value))))}
      />
    );
  };
  const [plain, secret] = [useOthers(spec, "parameters", known, onChange), useOthers(spec, "secretParameters", known, onChange)];
  const patterns = (agent?.parameters ?? [])
    .filter(({ deprecated }) => !deprecated)
    .flatMap(({ name, family, perNode }) => (family ? [name] : perNode ? [`on.NODE.${name}`] : []));
  return (
    <>
      {known.filter(isShown).map(field)}
      <Fold
        look="more"
        summary={rest.length > 0 ? `${rest.length} more, which have defaults` : "Other parameters"}
        opens={
          hasFindings ||
          !agent ||
          Object.keys({ ...plain.value, ...secret.value }).length > 0 ||
          agent.parameters.some((one) => one.family && one.required)
        }
      >
        {rest.map(field)}
        <MapField
          path="spec.parameters"
          label="Other parameters"
          of="texts"
          {...plain}
          help={patterns.length > 0 ? `It also takes ${patterns.join(", ")}. Capitals stand for a name or number of your own.` : undefined}
        />
        <MapField path="spec.secretParameters" label="Parameters from secrets" of="references" {...secret} />
      </Fold>
    </>
  );
}

/** Returns the entries of a map that have no field of their own, and how they are changed. */
function useOthers(spec: Fields, map: string, known: readonly AgentParameter[], onChange: (spec: Fields) => void) {
  // A name that is being typed stays among them, also while it is that of a known parameter.
  const [typed, setTyped] = useState<readonly string[]>([]);
  const isOther = ([name]: [string, Tree]) => typed.includes(name) || !known.some((one) => one.name === name);
  const entries = Object.entries(fieldsIn(spec[map]));
  const kept = Object.fromEntries(entries.filter((entry) => !isOther(entry)));
  return {
    value: Object.fromEntries(entries.filter(isOther)),
    taken: Object.keys(kept),
    onChange: (value: Fields | undefined) => {
      setTyped(Object.keys(value ?? {}));
      onChange(withField(spec, map, orNone({ ...value, ...kept })));
    },
  };
}

function ParameterField({
  parameter,
  isSecret,
  value,
  onChange,
}: {
  parameter: AgentParameter;
  isSecret: boolean;
  value: Tree | undefined;
  onChange: (value: Tree | undefined) => void;
}) {
  const { name, summary, description, type, unit, defaultValue, required, options } = parameter;
  const labelled = { path: `spec.parameters.${name}`, label: name, required, help: `${summary}${unit && ` (${unit})`}` };
  const text = { value: `${value ?? ""}`, onChange: (next: string) => onChange(next || undefined) };
  const choices = type === Type.BOOLEAN ? ["true", "false"] : type === Type.SELECT ? options : undefined;
  return (
    <>
      {isSecret ? (
        <SecretField {...labelled} value={value as Fields | undefined} onChange={onChange} />
      ) : choices ? (
        <ChoiceField
          {...labelled}
          {...text}
          options={[["", defaultValue ? `Default: ${defaultValue}` : "Default"], ...choices.map((one) => [one, one] as const)]}
        />
      ) : (
        <TextField {...labelled} {...text} placeholder={defaultValue} />
      )}
      {description && description !== summary && (
        <Fold look="description" summary={`More on ${name}`}>
          {() => <p class="long">{description}</p>}
        </Fold>
      )}
    </>
  );
}
