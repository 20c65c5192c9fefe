// The real cluster of the end-to-end tests, or of `make up`. CONSOLE_PORTS says which port of loopback leads to each node, as
// "vapp1=17401,vapp2=17402,witness=17403"; CONSOLE_ADMIN, CONSOLE_OPERATOR and CONSOLE_VIEWER are tokens. For a browser inside
// a lab, CONSOLE_HOST is the address to use instead of loopback.
import { after, before } from "node:test";
import { go, openBrowser, openPage, picture, signIn } from "./browser.js";

export const { CONSOLE_ADMIN: admin, CONSOLE_OPERATOR: operator, CONSOLE_VIEWER: viewer } = process.env;
const { CONSOLE_HOST: host } = process.env;
export const ports = Object.fromEntries(process.env.CONSOLE_PORTS.split(",").map((one) => one.split("=")));

let browser;
/** The administrator's page, which the witness serves. */
export let page;

before(async () => {
  browser = await openBrowser(host ? null : ports);
  page = await pageOf(admin);
});
after(() => browser.close());

export async function pageOf(token, node = "witness" in ports ? "witness" : Object.keys(ports)[0], within = browser) {
  const opened = await openPage(within, `https://${host ?? "127.0.0.1"}:${ports[node]}/`);
  if (token) {
    await signIn(opened, token);
    await opened.getByText(`live from ${node}`).waitFor();
  }
  return opened;
}

export const main = () => page.getByRole("main");
export const dialog = () => page.getByRole("dialog");
export const button = (name) => main().getByRole("button", { name });
export const panel = (name) => main().getByRole("region", { name, exact: true });
export const row = (name) =>
  main()
    .getByRole("row")
    .filter({ has: page.getByRole("button", { name: `Actions for ${name}`, exact: true }) });

/** Goes to a page by the navigation. */
export async function open(name) {
  await page.keyboard.press("Escape");
  await go(page, await page.getByRole("navigation", { name: "Pages" }).getByRole("link", { name }).getAttribute("href"));
}

/** Chooses from the menu of a row. */
export async function choose(name, item) {
  await row(name).getByRole("button", { name: "Actions for" }).click();
  await page.getByRole("menuitem", { name: new RegExp(`^${item}( …)?$`) }).click();
}

/** Says yes to the question, and waits until it is done. */
export async function confirm(typed) {
  if (typed) await dialog().getByLabel(`Type ${typed}`).fill(typed);
  await dialog().locator("[type=submit]").click();
  await dialog().waitFor({ state: "detached" });
}

/** Fills in fields, each by the start of its label. */
export async function fill(values, within = main()) {
  for (const [label, value] of Object.entries(values)) {
    const field = within
      .getByLabel(new RegExp(`^${label}( \\(.*\\))?$`))
      .and(page.locator("input, select"))
      .first();
    if (value === true) await field.check();
    else await ((await field.evaluate(({ tagName }) => tagName === "SELECT")) ? field.selectOption(value) : field.fill(value));
  }
}

/** Applies the form, and waits until it has led on. */
export async function apply() {
  await panel("Review")
    .getByRole("button", { name: /^(Apply|Create)/ })
    .click();
  await panel("Review").waitFor({ state: "detached" });
}

/** Fills in a form of the wizard, and creates what it describes. */
export async function create(recipe, values, kind = "Resource") {
  await go(page, `#/add/${recipe}`);
  await fill(values);
  await main().getByText(`${kind}/${values.Name} is new`).waitFor();
  await picture(page, `wizard-${recipe}`);
  await button(`Create ${values.Name}`).click();
  await main().getByText(`${values.Name} is created`).waitFor();
}

/** Waits on the page of a job until that has ended, and returns what the page says. */
export async function outcomeOfJob() {
  await panel("State")
    .getByRole("status")
    .getByText(/succeeded|failed|cancelled/)
    .waitFor();
  return main().innerText();
}

/** Waits until the list of resources shows one in a state, and returns where it runs. */
export async function stands(name, state, node = "") {
  await row(name)
    .filter({ has: page.getByText(state, { exact: true }), hasText: node })
    .waitFor();
  return row(name).getByRole("cell").nth(2).innerText();
}
