// Steps that many tests take in dialogs.
import { go } from "./browser.js";

export const dialogOf = (page) => page.getByRole("dialog");
export const submitOf = (page) => dialogOf(page).locator("[type=submit]");

/** Presses a button, which may be in the menu beside the others. */
export async function press(within, label) {
  const name = new RegExp(`^${label}( …)?$`);
  const [button, more] = [name, "More actions"].map((one) => within.getByRole("button", { name: one }));
  await button.or(more).first().waitFor();
  if ((await button.count()) > 0) return button.click();
  await more.click();
  await within.page().getByRole("menuitem", { name }).click();
}

/** Presses a button in the heading of a page. */
export async function pressAt(page, address, label) {
  await go(page, `#/${address}`);
  await press(page.locator(".page-heading"), label);
}

/** Selects rows of a list, and presses a button for all of them. */
export async function pressFor(page, list, names, label) {
  await go(page, `#/${list}`);
  for (const name of names) await page.getByLabel(`Select ${name}`, { exact: true }).check();
  await press(page.getByRole("region", { name: "Selection" }), label);
}

/** Fills in the dialog's fields, each by the start of its label. */
export async function answer(page, values) {
  for (const [label, value] of Object.entries(values)) {
    const field = dialogOf(page).getByLabel(new RegExp(`^${label}`));
    if (typeof value === "boolean") await field.setChecked(value);
    else await ((await field.evaluate(({ tagName }) => tagName === "SELECT")) ? field.selectOption(value) : field.fill(value));
  }
}

export async function confirm(page, values = {}) {
  await answer(page, values);
  await submitOf(page).click();
  await dialogOf(page).waitFor({ state: "detached" });
}
