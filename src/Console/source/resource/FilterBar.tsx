import { nodes, resources } from "../api/status";
import { count } from "../components/words";
import { choice, place, words, type Choice } from "./filter";

const choices: [Choice, string][] = [
  ["all", "all resources"],
  ["attention", "those that need attention"],
  ["active", "those that run"],
  ["stopped", "those that do not run"],
];

export function FilterBar({ shown }: { shown: number }) {
  return (
    <form class="filter" role="search" onSubmit={(event) => event.preventDefault()}>
      <label>
        <span class="hidden">Search resources by name, agent, node or label</span>
        <input
          type="search"
          placeholder="Name, agent, node, label=value"
          value={words.value}
          onInput={(event) => (words.value = event.currentTarget.value)}
        />
      </label>
      <label>
        <span class="hidden">Resources to show</span>
        <select value={choice.value} onChange={(event) => (choice.value = event.currentTarget.value as Choice)}>
          {choices.map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <label>
        <span class="hidden">Only on the node</span>
        <select value={place.value} onChange={(event) => (place.value = event.currentTarget.value)}>
          <option value="">on any node</option>
          {nodes.value
            .filter(({ witness }) => !witness)
            .map(({ name }) => (
              <option key={name} value={name}>
                on {name}
              </option>
            ))}
        </select>
      </label>
      <output class="faint">{shown === resources.value.length ? count(shown, "resource") : `${shown} of ${resources.value.length}`}</output>
    </form>
  );
}
