// The parts of a page that declares objects.
export const field = (page, label) => page.getByLabel(label, { exact: true });
export const review = (page) => page.getByRole("region", { name: "Review" });
export const submit = (page) => review(page).getByRole("button", { name: /^(Apply|Create)/ });

export async function apply(page) {
  await submit(page).click();
  await page.getByRole("status").getByText("Applied").waitFor();
}
