import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";
import { defineConfig } from "vite";

const folder = new URL("../../artifacts/console/", import.meta.url).pathname;

/** The licences of what the page is made of, which go with it. */
const licences = {
  name: "licences",
  closeBundle() {
    writeFileSync(`${folder}licences.txt`, execFileSync("../../packaging/supply-chain", ["console-notices"]));
  },
};

/** Puts a small copy beside each file: the core sends files as they are. */
const compress = {
  name: "compress",
  closeBundle() {
    for (const name of readdirSync(folder).filter((name) => !name.endsWith(".txt"))) {
      writeFileSync(`${folder}${name}.br`, brotliCompressSync(readFileSync(folder + name)));
    }
  },
};

export default defineConfig({
  base: "./",
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  build: {
    outDir: folder,
    emptyOutDir: true,
    // One folder, and no content in URLs: see ConsoleFolder in src/Shared/WebConsole.
    assetsDir: "",
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // The tests limit the compressed size.
    chunkSizeWarningLimit: 1000,
    target: "es2022",
  },
  plugins: [compress, licences],
  // `npm run dev` works against the cluster of `make up`.
  server: {
    fs: { allow: [".", "../Shared/Runbooks"] },
    proxy: { "^/(microkernel|etcdserverpb)\\.": { target: process.env.CONSOLE_CORE ?? "https://127.0.0.1:17401", secure: false } },
  },
});
