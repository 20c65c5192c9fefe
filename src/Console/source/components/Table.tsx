import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { session } from "../api/session";
import { Menu } from "./Menu";
import { Offers, usable } from "./Offers";
import type { Offer } from "./question";

export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** Left out on a narrow screen. */
  minor?: boolean;
}

/** Rows that the first column names. With `offers` each has a menu, and several can be chosen and acted on at once. */
export function Table<T>({
  rows,
  nameOf,
  columns,
  offers,
  empty,
}: {
  rows: readonly T[];
  /** Differs from row to row. */
  nameOf: (row: T) => string;
  columns: readonly Column<T>[];
  offers?: (rows: readonly T[]) => readonly Offer[];
  /** What is said where there are none. */
  empty: string;
}) {
  const [names, setNames] = useState<ReadonlySet<string>>(new Set());
  if (rows.length === 0) return <p class="empty">{empty}</p>;
  const act = session.value.state === "in" && session.value.caller.role !== "viewer" ? offers : undefined;
  // What a filter hides is not acted on.
  const chosen = rows.filter((row) => names.has(nameOf(row)));
  const toggle = (name: string) => setNames(new Set(names.has(name) ? [...names].filter((one) => one !== name) : [...names, name]));
  return (
    <>
      <table class="rows">
        <thead>
          <tr>
            {act && (
              <td class="tight">
                <input
                  type="checkbox"
                  aria-label="Select all"
                  checked={chosen.length === rows.length}
                  onChange={(event) => setNames(new Set(event.currentTarget.checked ? rows.map(nameOf) : []))}
                />
              </td>
            )}
            {columns.map(({ title, minor }) => (
              <th key={title} scope="col" class={minor ? "minor" : undefined}>
                {title}
              </th>
            ))}
            {act && <td class="tight" />}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => {
            const name = nameOf(row);
            return (
              <tr key={name} class={names.has(name) ? "chosen" : undefined}>
                {act && (
                  <td class="tight">
                    <input type="checkbox" aria-label={`Select ${name}`} checked={names.has(name)} onChange={() => toggle(name)} />
                  </td>
                )}
                {columns.map(({ title, cell, minor }, index) =>
                  index === 0 ? (
                    <th key={title} scope="row">
                      {cell(row)}
                    </th>
                  ) : (
                    <td key={title} class={minor ? "minor" : undefined}>
                      {cell(row)}
                    </td>
                  ),
                )}
                {act && (
                  <td class="tight">
                    <Menu label={`Actions for ${name}`} offers={() => usable(act([row]))} />
                  </td>
                )}
              </tr>
            );
          })}
        </tbody>
      </table>
      {act && chosen.length > 0 && (
        <section class="selection" aria-label="Selection">
          <strong>{chosen.length} selected</strong>
          <Offers offers={act(chosen)} />
          <button type="button" class="plain" onClick={() => setNames(new Set())}>
            Select none
          </button>
        </section>
      )}
    </>
  );
}
